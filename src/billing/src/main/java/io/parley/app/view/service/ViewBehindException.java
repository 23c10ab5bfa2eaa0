package io.parley.app.view.service;

/** A view cannot answer for the whole log yet. It is safe to retry. */
public final class ViewBehindException extends RuntimeException {
  private static final long serialVersionUID = 1;

  public ViewBehindException(String message) {
    super(message);
  }

  ViewBehindException(String message, Throwable cause) {
    super(message, cause);
  }
}
