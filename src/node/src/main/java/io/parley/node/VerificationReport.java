package io.parley.node;

import io.parley.crdt.Origin;
import java.util.List;

/**
 * The result of verifying the whole store.
 *
 * @param entries log entries that were read and hashed
 * @param cells counters' shares and registers that were read and hashed
 */
public record VerificationReport(long entries, long cells, List<Mismatch> mismatches) {

  /**
   * An origin whose stored cells do not match their recorded hash.
   *
   * @param part {@code log} or {@code cells}
   * @param stored the hash of the stored cells in lower-case hex, or why they cannot be read
   * @param kept the hash recorded when they were written, in lower-case hex
   */
  public record Mismatch(Origin origin, String part, String stored, String kept) {}

  /** Copies the list. */
  public VerificationReport {
    mismatches = List.copyOf(mismatches);
  }
}
