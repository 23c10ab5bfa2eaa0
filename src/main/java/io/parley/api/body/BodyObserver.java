package io.parley.api.body;

/** Observes a body while it is read. May throw an exception to refuse the call. */
public interface BodyObserver {
  /** An observer that does nothing. */
  BodyObserver NONE = new BodyObserver() {};

  /** Called when more bytes have arrived. */
  default void arrived(int bytes) {}

  /** Called once at the end of the body, before the reader sees the end. */
  default void whole() {}
}
