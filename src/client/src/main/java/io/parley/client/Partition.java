package io.parley.client;

import java.util.Map;

/**
 * The partition of the entry that a {@link Processor.Handler} is handling.
 *
 * @since 1.0.0
 */
public interface Partition {
  /** Its number in the group, from 0. */
  int number();

  /**
   * This partition's part of a declared state. The map works only in the handler's thread, until
   * the handler returns. It has no order and takes no nulls. Values are copies: put a changed one
   * back.
   */
  <T> Map<String, T> state(State<T> state);
}
