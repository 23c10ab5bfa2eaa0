package io.parley.archive.erased;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.LocalRecord;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The erased entries among those that the archive has of one stream and origin. The size of each is
 * kept, because its header may be gone by the time that it expires and must be subtracted.
 *
 * <p>The set is stored in {@link LocalRecord}s, which are not replicated: one for the totals, one
 * for each <b>bucket</b> of 64 versions that has an erased entry, and index records with a bit for
 * each bucket.
 */
public final class ErasedSet {
  /** The versions in one record. The sizes of that many entries fit its text. */
  private static final int BUCKET = 64;

  /** The buckets in one index record, which says which of them exist. */
  private static final int INDEX = 1024;

  /**
   * What the set holds.
   *
   * @param from the first version that has not expired
   * @param searched the version up to which the archive was searched for erased entries
   * @param bytes the size that the payloads had
   */
  public record Totals(long from, long searched, long entries, long bytes) {
    public static final Totals NONE = new Totals(0, 0, 0, 0);
  }

  private final String name;
  private final LocalRecord.Source records;
  private final Consumer<LocalRecord> writer;
  private Totals totals;

  /** The bucket that was read last, because most callers ask in the order of the log. */
  private long loaded = -1;

  private SortedMap<Long, Integer> sizes = new TreeMap<>();

  /**
   * @param records must show what was given to {@code writer}
   */
  ErasedSet(
      Origin origin, String stream, LocalRecord.Source records, Consumer<LocalRecord> writer) {
    this.name = name(origin, stream);
    this.records = records;
    this.writer = writer;
    this.totals = totals(records, origin, stream);
  }

  private static String name(Origin origin, String stream) {
    // Stored records have this prefix, so it cannot change.
    return "emptied/" + origin + "/" + stream;
  }

  /** Reads a set's totals with one query. */
  public static Totals totals(LocalRecord.Source records, Origin origin, String stream) {
    return records
        .read(name(origin, stream))
        .map(text -> Stream.of(text.split(" ", -1)).mapToLong(Long::parseLong).toArray())
        .map(at -> new Totals(at[0], at[1], at[2], at[3]))
        .orElse(Totals.NONE);
  }

  public Totals totals() {
    return totals;
  }

  public boolean contains(long version) {
    return totals.entries() > 0 && bucket(version / BUCKET).containsKey(version % BUCKET);
  }

  /**
   * Skips the versions after this one that the set lacks, and returns the last that it has skipped.
   * It reads one index record, and so may stop before the set's next entry.
   */
  public long skipFrom(long after) {
    long next = Math.max(after + 1, totals.from());
    long number = next / BUCKET;
    SortedMap<Long, Integer> rest = bucket(number).tailMap(next % BUCKET);
    if (!rest.isEmpty()) {
      return number * BUCKET + rest.firstKey() - 1;
    }
    int offset = index(number / INDEX).nextSetBit((int) (number % INDEX) + 1);
    return (number - number % INDEX + (offset < 0 ? INDEX : offset)) * BUCKET - 1;
  }

  /** Returns false if the set has the entry already, or if it has expired. */
  boolean add(Entry entry) {
    long version = entry.version();
    if (version < totals.from() || contains(version)) {
      return false;
    }
    bucket(version / BUCKET).put(version % BUCKET, entry.header().size());
    storeBucket();
    count(1, entry.header().size());
    return true;
  }

  void searchedTo(long version) {
    if (version > totals.searched()) {
      store(new Totals(totals.from(), version, totals.entries(), totals.bytes()));
    }
  }

  /** Forgets the entries before a version, which have expired. */
  void dropBefore(long version) {
    if (version <= totals.from()) {
      return;
    }
    long last = version / BUCKET;
    for (long index = totals.from() / BUCKET / INDEX;
        index <= last / INDEX && totals.entries() > 0;
        index++) {
      long first = index * INDEX;
      index(index).stream()
          .mapToLong(offset -> first + offset)
          .filter(number -> number <= last)
          .forEach(number -> dropBefore(number, version));
    }
    store(
        new Totals(
            version, Math.max(totals.searched(), version - 1), totals.entries(), totals.bytes()));
  }

  private void dropBefore(long bucket, long version) {
    SortedMap<Long, Integer> expired = bucket(bucket).headMap(version - bucket * BUCKET);
    if (!expired.isEmpty()) {
      count(-expired.size(), -expired.values().stream().mapToLong(size -> size).sum());
      expired.clear();
      storeBucket();
    }
  }

  private void count(long entries, long bytes) {
    store(
        new Totals(
            totals.from(), totals.searched(), totals.entries() + entries, totals.bytes() + bytes));
  }

  private void store(Totals next) {
    totals = next;
    writer.accept(
        new LocalRecord(
            name, next.from() + " " + next.searched() + " " + next.entries() + " " + next.bytes()));
  }

  /** The sizes of a bucket's entries, by their offsets in it. */
  private SortedMap<Long, Integer> bucket(long number) {
    if (number != loaded) {
      SortedMap<Long, Integer> read = new TreeMap<>();
      records.read(key("b", number)).stream()
          .flatMap(text -> Stream.of(text.split(" ", -1)))
          .map(item -> item.split(":", -1))
          .forEach(item -> read.put(Long.parseLong(item[0]), Integer.parseInt(item[1])));
      sizes = read;
      loaded = number;
    }
    return sizes;
  }

  /**
   * Writes the loaded bucket as {@code offset:size} pairs under the kind b, and updates its bit in
   * the index record, which is hexadecimal and has the kind i.
   */
  private void storeBucket() {
    BitSet index = index(loaded / INDEX);
    index.set((int) (loaded % INDEX), !sizes.isEmpty());
    storeOrDelete(key("i", loaded / INDEX), HexFormat.of().formatHex(index.toByteArray()));
    storeOrDelete(
        key("b", loaded),
        sizes.entrySet().stream()
            .map(item -> item.getKey() + ":" + item.getValue())
            .collect(Collectors.joining(" ")));
  }

  private BitSet index(long number) {
    return BitSet.valueOf(HexFormat.of().parseHex(records.read(key("i", number)).orElse("")));
  }

  private void storeOrDelete(String key, String text) {
    writer.accept(new LocalRecord(key, text.isEmpty() ? null : text));
  }

  /**
   * Returns a record's key. It ends with a slash, because deleting a record deletes all keys that
   * begin with its key.
   */
  private String key(String kind, long number) {
    return name + "/" + kind + number + "/";
  }
}
