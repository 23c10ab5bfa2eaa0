package io.parley.api.text;

import io.parley.text.Position;

/** Why a text is not valid JSON: what was found where, and what would be right. */
public record JsonFault(Position position, String got, String want) {
  /** The message for a text that begins at this line of a larger one. */
  public String fromLine(int first) {
    return "line %d: got %s at column %d, want %s"
        .formatted(first + position.line() - 1, got, position.column(), want);
  }

  @Override
  public String toString() {
    return "got %s at %s, want %s".formatted(got, position, want);
  }
}
