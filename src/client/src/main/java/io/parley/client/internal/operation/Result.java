package io.parley.client.internal.operation;

import io.parley.client.Appended;
import io.parley.client.Written;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** What a node reports of an {@link Operation}, or of an atomic batch. */
public sealed interface Result {
  Result DONE = new Done();

  /** Of a write that has nothing to report. */
  record Done() implements Result {}

  /**
   * The new value of a counter or a maximum.
   *
   * @param value empty for a user who may only write
   */
  record Amount(String name, Optional<BigInteger> value) implements Result {
    public BigInteger require() {
      return value.orElseThrow(
          () ->
              new IllegalStateException(
                  "The write to %s took effect, but this user may not read the result. Use a batch, which omits it"
                      .formatted(name)));
    }
  }

  /** Of a register's write or deletion. */
  record Stamped(String stamp) implements Result {}

  record ElementWritten(Written written) implements Result {}

  /**
   * Of a removal or a renewal.
   *
   * @param any whether the member or key had a value
   */
  record ElementFound(boolean any) implements Result {}

  record EntryAppended(Appended entry) implements Result {
    /**
     * The entry as the application gets it.
     *
     * @param ownIdentity whether the application chose the entry's identity. A repeat of one that
     *     the client has made up is only the client's own retry
     */
    public Appended shown(boolean ownIdentity) {
      return ownIdentity
          ? entry
          : new Appended(entry.origin(), entry.sequence(), entry.timestamp());
    }
  }

  /** Of an atomic batch, in the order of its operations. */
  record Lines(List<Result> results) implements Result {}
}
