package io.parley.verify;

/** An argument or a file is invalid or unreadable. The message says what is wrong. */
final class UnreadableException extends Exception {
  UnreadableException(String message) {
    super(message);
  }

  UnreadableException(String message, Throwable cause) {
    super(message, cause);
  }
}
