package io.parley.app.correction.service;

import io.parley.crdt.InvalidInputException;

/** Refuses a replacement that a view would reject. The message names the view and its reason. */
public final class UnreadableReplacementException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private static final String ADVICE =
      ". Nothing was changed. Mend the new content, or void the event";

  UnreadableReplacementException(String view, String reason) {
    super("The view %s cannot read the new content: %s%s".formatted(view, reason, ADVICE));
  }

  /** The refusal for a caller. One who may not read the stream may not know its views either. */
  public InvalidInputException shown(boolean reads) {
    return new InvalidInputException(
        reads ? String.valueOf(getMessage()) : "A view cannot read the new content" + ADVICE);
  }
}
