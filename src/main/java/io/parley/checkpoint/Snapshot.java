package io.parley.checkpoint;

import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CheckpointCell;
import io.parley.replica.LogHead;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/**
 * The canonical snapshot of a replica: what a node submits to an automatic checkpoint. Equal
 * replicas give equal bytes. It binds the logs by their roots and does not hold their entries; the
 * cells of checkpoints and users are not in it.
 *
 * <p>A CBOR sequence (RFC 8742): the text {@code parley-snapshot-2}, then for each origin with a
 * version above 0 the fields 18, node, incarnation, version, size and root of its log as {@link
 * CanonicalWriter} writes them, and after them the {@link NamedCell#canonical} bytes of its own
 * counter shares, registers and the like that nothing has replaced, ascending by version; deleted
 * registers are not among them. Origins come ascending by node, then by incarnation as an unsigned
 * number. The version counts all cells of the origin; the root is the RFC 9162 root over its
 * entries. The longest item is below 1 MiB.
 */
public final class Snapshot {
  /** The text {@code parley-snapshot-2}. */
  private static final byte[] MAGIC = "qparley-snapshot-2".getBytes(StandardCharsets.US_ASCII);

  private static final int ORIGIN = 18;

  private Snapshot() {}

  /**
   * Writes the snapshot of a replica in constant memory, piece by piece.
   *
   * <p>A store returns what is committed at the moment of each read; so the cells of each origin
   * are checked against the hash that {@code state} has of them. Cells of checkpoints, which come
   * and go while checkpoints are taken, are those of {@code state}. After an exception, discard the
   * output.
   *
   * @param out gets each piece once and may keep it
   * @throws TornSnapshotException if the store does not hold exactly {@code state}, because
   *     something was committed meanwhile
   * @throws io.parley.replica.StoreException if the store cannot be read now
   */
  public static void write(ReplicaState state, Store store, Consumer<byte[]> out) {
    out.accept(MAGIC.clone());
    for (OriginState origin : state.origins().values()) {
      out.accept(origin(origin));
      writeCells(origin, store, state.checkpoints().hash(origin.origin()), out);
    }
  }

  private static byte[] origin(OriginState state) {
    LogHead log = state.head();
    return new CanonicalWriter(ORIGIN)
        .text(state.origin().node())
        .number(state.origin().incarnation())
        .number(state.version())
        .number(log.size())
        .hash(log.root())
        .toByteArray();
  }

  private static void writeCells(
      OriginState of, Store store, SetHash checkpoints, Consumer<byte[]> out) {
    SetHash.Accumulator read = checkpoints.accumulate();
    for (List<NamedCell> page : OriginPages.of(store::named, of)) {
      for (NamedCell cell : page) {
        if (cell.live() && !(cell instanceof CheckpointCell)) {
          byte[] canonical = cell.canonical();
          read.add(canonical);
          if (!cell.confidential()) {
            out.accept(canonical);
          }
        }
      }
    }
    Hash got = read.toSetHash().digest();
    Hash want = of.cells().digest();
    if (!got.equals(want)) {
      throw new TornSnapshotException(
          "cells of %s up to version %d: got digest %s, want %s"
              .formatted(of.origin(), of.version(), got, want));
    }
  }
}
