package io.parley.json;

import org.jspecify.annotations.Nullable;

/** A part of an entry cannot be read. It has no stack trace, because every entry may cause one. */
public final class UnreadableException extends Exception {
  private static final long serialVersionUID = 1;

  public UnreadableException(String message) {
    super(message, null, false, false);
  }

  public static UnreadableException of(@Nullable Object got, String want) {
    return new UnreadableException("got " + JsonTree.shown(got) + ", want " + want);
  }
}
