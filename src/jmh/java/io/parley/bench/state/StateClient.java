package io.parley.bench.state;

import java.math.BigInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** The blocking calls of one product's Java client. Thread-safe. */
interface StateClient {
  void add(String counter);

  BigInteger count(String counter);

  void put(String register, byte[] value);

  /** Fails if the register has no value. */
  byte[] get(String register);

  /** Reports the values that a register gets from now on. */
  AutoCloseable watch(String register, Consumer<byte[]> listener);

  /** As {@link #add}, by a plain HTTP request without an idempotency key. */
  default void post(String counter) {
    throw new UnsupportedOperationException("This product takes no HTTP requests");
  }

  /** Reads the registers of a prefix from the caller's memory. */
  default Function<String, byte[]> liveView(String prefix) throws InterruptedException {
    throw new UnsupportedOperationException("This client has no live view");
  }
}
