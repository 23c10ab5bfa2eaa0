package io.parley.text;

import java.io.IOException;

/**
 * Text is not UTF-8. The message says where and how to fix it, and shows none of the text.
 *
 * @since 1.0.0
 */
public final class EncodingException extends IOException {
  private static final long serialVersionUID = 1;

  EncodingException(String message) {
    super(message);
  }

  /** The same fault, with the name of its source in front. */
  EncodingException in(Object source) {
    return new EncodingException(source + " " + getMessage());
  }
}
