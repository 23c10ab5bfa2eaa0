package io.parley.bench.state;

/** One state call through one interface. */
@FunctionalInterface
interface Call {
  /**
   * Makes the call, and fails unless it succeeds.
   *
   * @param name one that exists among the counters and the registers, and in the set and the map
   */
  void make(String name) throws Exception;
}
