package io.parley.checkpoint;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CheckpointCell;
import io.parley.replica.LogHead;
import io.parley.replica.MemberCell;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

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
   * Writes the snapshot of a replica piece by piece. Only the leases of groups are in memory
   * together.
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
    // Read first, because even an idle group would replace them during any long snapshot.
    Map<Origin, List<MemberCell>> leases =
        store.all(MemberCell.KIND).stream()
            .filter(lease -> lease.version() <= state.version(lease.origin()))
            .sorted(Comparator.comparingLong(MemberCell::version))
            .collect(Collectors.groupingBy(MemberCell::origin));
    out.accept(MAGIC.clone());
    for (OriginState origin : state.origins().values()) {
      out.accept(origin(origin));
      writeCells(
          origin,
          store,
          state.checkpoints().hash(origin.origin()),
          new ArrayDeque<>(leases.getOrDefault(origin.origin(), List.of())),
          out);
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

  private static void writeCell(NamedCell cell, SetHash.Accumulator read, Consumer<byte[]> out) {
    if (cell.live()) {
      byte[] canonical = cell.canonical();
      read.add(canonical);
      if (!cell.confidential()) {
        out.accept(canonical);
      }
    }
  }

  private static void writeCells(
      OriginState of,
      Store store,
      SetHash checkpoints,
      Deque<MemberCell> leases,
      Consumer<byte[]> out) {
    SetHash.Accumulator read = checkpoints.accumulate();
    for (List<NamedCell> page : OriginPages.of(store::named, of)) {
      for (NamedCell cell : page) {
        while (!leases.isEmpty() && leases.getFirst().version() < cell.version()) {
          writeCell(leases.remove(), read, out);
        }
        if (!(cell instanceof CheckpointCell || cell instanceof MemberCell)) {
          writeCell(cell, read, out);
        }
      }
    }
    leases.forEach(lease -> writeCell(lease, read, out));
    Hash got = read.toSetHash().digest();
    Hash want = of.cells().digest();
    if (!got.equals(want)) {
      throw new TornSnapshotException(
          "cells of %s up to version %d: got digest %s, want %s"
              .formatted(of.origin(), of.version(), got, want));
    }
  }
}
