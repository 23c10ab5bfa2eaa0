package io.parley.outbound;

import org.jspecify.annotations.Nullable;

/** An exchange with another cluster has failed, at either end. */
public abstract class ExchangeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String type;

  protected ExchangeException(String type, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.type = type;
  }

  /** The last part of the API's problem type, if there was a response. */
  public String type() {
    return type;
  }
}
