package io.parley.checkpoint;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Limits;
import io.parley.replica.LogHead;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.internal.kind.KindTraits.InSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The canonical snapshot of a replica: what a node submits to an automatic checkpoint. Equal
 * replicas give equal bytes. It binds the logs by their roots and does not hold their entries; the
 * cells of checkpoints and users are not in it, nor the errors of failed entries.
 *
 * <p>A CBOR sequence (RFC 8742): the text {@code parley-snapshot-2}, then for each origin with a
 * version above 0 the fields 18, node, incarnation, version, size and root of its log as {@link
 * CanonicalWriter} writes them, and after them the {@link NamedCell#canonical} bytes of its own
 * counter shares, registers and the like that nothing has replaced, ascending by version; deleted
 * registers are not among them, and a reset only if it must be subtracted from one of these shares.
 * Origins come ascending by node, then by incarnation as an unsigned number. The version counts all
 * cells of the origin; the root is the RFC 9162 root over its entries. The longest item is below 1
 * MiB.
 */
public final class Snapshot {
  /**
   * The text {@code parley-snapshot-2} in CBOR. The letter q is the byte 0x71, with which CBOR
   * begins a text of 17 bytes.
   */
  static final byte[] MAGIC = "qparley-snapshot-2".getBytes(StandardCharsets.US_ASCII);

  /** The tag that is the first field of an origin's item. */
  static final int ORIGIN = 18;

  private static final int TOMBSTONES_AT_ONCE = 4096;

  private Snapshot() {}

  /**
   * Writes the snapshot of a replica piece by piece. Only the cells of {@link #readFirst} and the
   * counter resets that still affect a value are in memory together. All other cells are read in
   * pages.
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
    Map<Origin, List<NamedCell>> early =
        Stream.concat(readFirst(store).stream(), tombstones(state, store).stream())
            .filter(cell -> isIn(state, cell))
            .sorted(Comparator.comparingLong(NamedCell::version))
            .collect(Collectors.groupingBy(NamedCell::origin));
    out.accept(MAGIC.clone());
    for (OriginState origin : state.origins().values()) {
      out.accept(origin(origin));
      writeCells(
          origin,
          store,
          state.checkpoints().hash(origin.origin()),
          new ArrayDeque<>(early.getOrDefault(origin.origin(), List.of())),
          out);
    }
  }

  /**
   * Gives the cells of a snapshot that any release has written, one at a time and in their order.
   * Check the bytes against the state's root first.
   *
   * @throws IllegalArgumentException if the bytes are no snapshot
   */
  public static void read(InputStream in, Consumer<NamedCell> cells) throws IOException {
    new SnapshotReader(in).read(cells);
  }

  private static boolean isIn(ReplicaState state, NamedCell cell) {
    return cell.version() <= state.version(cell.origin());
  }

  /**
   * The cells that change so often, such as leases, that they would be replaced during a long
   * snapshot.
   */
  private static List<NamedCell> readFirst(Store store) {
    List<NamedCell> cells = new ArrayList<>();
    for (CellKind<?> kind : CellKinds.ALL) {
      if (CellKinds.traits(kind).inSnapshot() == InSnapshot.READ_FIRST) {
        store.all(kind).stream().filter(NamedCell::live).forEach(cells::add);
      }
    }
    return cells;
  }

  /**
   * Finds the tombstones that belong in the snapshot. Those are the resets that must be subtracted
   * from a counter's live share. They are never purged, so equal replicas have the same ones.
   */
  private static List<NamedCell> tombstones(ReplicaState state, Store store) {
    List<NamedCell> found = new ArrayList<>();
    state
        .states()
        .forEach((origin, of) -> found.addAll(tombstones(state, store, origin, 0, of.version())));
    // The hash that writeCells checks covers only live cells, so it cannot show that a newer reset
    // has replaced one of these before the loop above could read it. But that newer reset would
    // affect the same share, and have a version beyond the state. So this loop looks for one, in
    // every origin that the store has, which may be newer than the state. It must run second, to
    // see every commit that the first loop may have met.
    for (Origin origin :
        Stream.concat(store.visible(state).origins().keySet().stream(), Stream.of(state.current()))
            .distinct()
            .toList()) {
      if (!tombstones(state, store, origin, state.version(origin), Limits.MAX_VERSION).isEmpty()) {
        throw new TornSnapshotException(origin + " has reset a counter meanwhile");
      }
    }
    return found;
  }

  /** An origin's tombstones in ({@code after}, {@code upTo}] that affect a cell of the state. */
  private static List<NamedCell> tombstones(
      ReplicaState state, Store store, Origin origin, long after, long upTo) {
    List<NamedCell> found = new ArrayList<>();
    for (long at = after; at < upTo; ) {
      List<NamedCell> page = store.tombstones(origin, at, upTo, TOMBSTONES_AT_ONCE);
      for (NamedCell cell : page) {
        Supplier<List<? extends NamedCell>> rivals =
            () ->
                store.named(cell.kind(), cell.name()).stream()
                    .filter(one -> isIn(state, one))
                    .toList();
        if (CellKinds.traits(cell.kind()).affectsValue(cell, rivals)) {
          found.add(cell);
        }
      }
      at = page.size() < TOMBSTONES_AT_ONCE ? upTo : page.get(page.size() - 1).version();
    }
    return found;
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

  /** Writes a cell unless it is secret, and adds a live one to the hash {@code read} either way. */
  private static void writeCell(NamedCell cell, SetHash.Accumulator read, Consumer<byte[]> out) {
    byte[] canonical = cell.canonical();
    if (cell.live()) {
      read.add(canonical);
    }
    if (!cell.confidential()) {
      // A consumer group's cell may hold the error of a failed entry, which can quote that entry's
      // payload. An erasure cannot change a snapshot later, so all such texts are left out.
      NamedCell kept = CellKinds.traits(cell.kind()).redacted(cell, ref -> true);
      out.accept(kept.equals(cell) ? canonical : kept.canonical());
    }
  }

  /**
   * Writes an origin's cells by ascending version, and throws unless the live ones have the hash
   * that the state expects.
   *
   * @param checkpoints the hash of the origin's checkpoint cells. They are not written, but the
   *     expected hash includes them
   * @param early the cells that were read beforehand, by version. They are merged into the pages
   */
  private static void writeCells(
      OriginState of,
      Store store,
      SetHash checkpoints,
      Deque<NamedCell> early,
      Consumer<byte[]> out) {
    SetHash.Accumulator read = checkpoints.accumulate();
    for (List<NamedCell> page : OriginPages.of(store::named, of)) {
      for (NamedCell cell : page) {
        while (!early.isEmpty() && early.getFirst().version() < cell.version()) {
          writeCell(early.remove(), read, out);
        }
        if (cell.live() && CellKinds.traits(cell.kind()).inSnapshot() == InSnapshot.PAGED) {
          writeCell(cell, read, out);
        }
      }
    }
    early.forEach(cell -> writeCell(cell, read, out));
    Hash got = read.toSetHash().digest();
    Hash want = of.cells().digest();
    if (!got.equals(want)) {
      throw new TornSnapshotException(
          "cells of %s up to version %d: got digest %s, want %s"
              .formatted(of.origin(), of.version(), got, want));
    }
  }
}
