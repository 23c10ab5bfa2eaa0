package io.parley.bench.state;

import java.math.BigInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/** The blocking calls of one product's Java client, as far as they are measured. Thread-safe. */
interface StateClient {
  default void add(String counter) {
    throw unsupported();
  }

  default BigInteger count(String counter) {
    throw unsupported();
  }

  default void put(String register, byte[] value) {
    throw unsupported();
  }

  /** Fails if the register has no value. */
  default byte[] get(String register) {
    throw unsupported();
  }

  /** Reports the values that a register gets from now on. */
  default AutoCloseable watch(String register, Consumer<byte[]> listener) {
    throw unsupported();
  }

  default Sessions<?> sessions() {
    throw unsupported();
  }

  default void addMember(String set, String member) {
    throw unsupported();
  }

  default void removeMember(String set, String member) {
    throw unsupported();
  }

  default void putEntry(String map, String key, byte[] value) {
    throw unsupported();
  }

  /** Reads the registers of a prefix from the caller's memory. */
  default Function<String, byte[]> liveView(String prefix) throws InterruptedException {
    throw unsupported();
  }

  private static UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException("This call is not measured for this product");
  }
}
