package io.parley.archive;

import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.LogStart;
import io.parley.tlog.Bundle;
import io.parley.tlog.Tile;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * Reads the archive without trusting it. A body must match its header, a header its tile, and each
 * tile the one above, up to the hashes of the signed Merkle tree that the node kept when it cut the
 * log (see {@link LogStart}). Decoded objects are cached, and reads that met damage are remembered
 * for {@link #recheck}. Thread-safe.
 */
final class CheckedObjects {
  private static final int MAX_FAILED_READS = 64;

  /** A read that met damage. It matters until all entries before {@code end} have expired. */
  private record FailedRead(Origin origin, long end, Supplier<?> retry) {}

  /** The reads that met damage, by the key of the damaged object. */
  private final SortedMap<String, FailedRead> failed = new ConcurrentSkipListMap<>();

  private final ObjectStore objects;
  private final RemovalRecords records;
  private final ObjectCache<List<Hash>> tiles;
  private final ObjectCache<List<Entry>> bundles;
  private final ObjectCache<SortedMap<Long, BodyObject.Item>> bodies;

  CheckedObjects(ObjectStore objects, RemovalRecords records) {
    this.objects = objects;
    this.records = records;
    // The capacities are 1, 2 and 10 MiB of stored bytes.
    this.tiles = new ObjectCache<>(objects, 1 << 20);
    this.bundles = new ObjectCache<>(objects, 2 << 20);
    this.bodies = new ObjectCache<>(objects, 10 << 20);
  }

  /** A full tile before the cut. */
  List<Hash> tile(LogStart cut, int level, long index) {
    String key = Layout.tile(cut.origin(), new Tile(level, index, Tile.WIDTH));
    // A tile of level L spans 256^(L+1) entries, so the shift gives the end of its entries.
    return noteDamage(
        key,
        cut.origin(),
        (index + 1) << (Tile.HEIGHT * (level + 1)),
        () ->
            tiles.get(
                key,
                bytes ->
                    checked(
                        key, () -> Tile.decode(bytes), hash -> hash, hash(cut, level + 1, index))));
  }

  /** The headers of a block before the cut. */
  List<Entry> block(LogStart cut, long index) {
    String key = Layout.bundle(cut.origin(), new Tile(0, index, Tile.WIDTH));
    return noteDamage(
        key,
        cut.origin(),
        (index + 1) * Tile.WIDTH,
        () -> bundles.get(key, bytes -> headers(cut, index, key, bytes)));
  }

  private List<Entry> headers(LogStart cut, long index, String key, byte[] bytes) {
    return checked(key, () -> Bundle.decode(bytes), MerkleTree::leafHash, hash(cut, 1, index))
        .stream()
        .map(leaf -> Entry.decode(leaf).without(Absence.ARCHIVED))
        .toList();
  }

  /**
   * A trusted hash of the tree. It is either one that the node has kept at the cut, or comes from a
   * tile of the archive, which is in turn checked against the level above.
   */
  private Hash hash(LogStart cut, int level, long position) {
    return cut.hash(level, position)
        .orElseGet(
            () -> tile(cut, level, position / Tile.WIDTH).get((int) (position % Tile.WIDTH)));
  }

  private <T> List<T> checked(
      String key, Supplier<List<T>> decode, Function<T, Hash> hash, Hash root) {
    List<T> items;
    try {
      items = decode.get();
    } catch (IllegalArgumentException e) {
      throw ArchiveException.needsRestore(objects, key, "is damaged: " + e.getMessage());
    }
    if (items.size() != Tile.WIDTH
        || !MerkleTree.root(items.stream().map(hash).toList()).equals(root)) {
      throw ArchiveException.needsRestore(objects, key, "does not match the signed tree");
    }
    return items;
  }

  /**
   * Implements {@link ArchiveReader#resolve}. An erasure or expiry hides the body at once, although
   * the object is rewritten later.
   */
  Entry resolve(Entry entry) {
    return entry.isArchived() ? records.removed(entry).orElseGet(() -> fetch(entry)) : entry;
  }

  private Entry fetch(Entry header) {
    String key = Layout.body(header);
    return noteDamage(key, header.origin(), header.sequence() + 1, () -> fetch(key, header));
  }

  private Entry fetch(String key, Entry header) {
    try {
      Entry found =
          Optional.ofNullable(
                  bodies.get(key, bytes -> items(objects, key, bytes)).get(header.sequence()))
              .flatMap(item -> item.complete(header))
              .orElseThrow(
                  () ->
                      ArchiveException.needsRestore(
                          objects, key, "has no body that matches entry " + header.sequence()));
      // The records are asked again, because an erasure by key may match only now that the body
      // shows the key, and because they may have changed during the request.
      return records.removed(found).orElseGet(() -> requireKept(objects, found));
    } catch (ArchiveException e) {
      bodies.remove(key);
      // The entry may have expired or been erased during the request. Its body is then rightly
      // absent, and the failure is no damage.
      return records.removed(header).orElseThrow(() -> e);
    }
  }

  private <T> T noteDamage(String key, Origin origin, long end, Supplier<T> read) {
    try {
      return read.get();
    } catch (ArchiveException e) {
      if (e.kind() == ArchiveException.Kind.DAMAGED && failed.size() < MAX_FAILED_READS) {
        failed.put(key, new FailedRead(origin, end, read));
      }
      throw e;
    }
  }

  boolean hasFailedReads() {
    return !failed.isEmpty();
  }

  /**
   * Repeats the reads that met damage, and forgets each that succeeds or whose entries have all
   * expired. The first one that fails again throws, and stays. See {@link ArchiveReader#recheck}.
   */
  void recheck(ToLongFunction<Origin> firstSequence) {
    failed.forEach(
        (key, read) -> {
          if (firstSequence.applyAsLong(read.origin()) < read.end()) {
            var _ = read.retry().get();
          }
          failed.remove(key, read);
        });
  }

  /**
   * Returns an archived entry for which this node knows no erasure or expiry. Throws if the archive
   * nevertheless marks the entry as removed.
   */
  static Entry requireKept(ObjectStore objects, Entry found) {
    if (found.hasBody() || isLost(found)) {
      return found;
    }
    throw ArchiveException.behind(
        objects,
        Layout.body(found)
            + " marks entry "
            + found.sequence()
            + " as removed, and this node has no record of that. Let it catch up with its peers");
  }

  static boolean isLost(Entry entry) {
    return entry.absence() != null && entry.absence().cause() == Absence.Cause.LOST;
  }

  static SortedMap<Long, BodyObject.Item> items(ObjectStore objects, String key, byte[] bytes) {
    try {
      return BodyObject.decode(bytes);
    } catch (IllegalArgumentException e) {
      throw ArchiveException.needsRestore(objects, key, "is damaged: " + e.getMessage());
    }
  }
}
