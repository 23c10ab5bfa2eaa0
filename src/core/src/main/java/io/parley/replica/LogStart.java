package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The <b>cut</b> of a log: the point before which a node has deleted its entries, after they
 * expired or were archived. It keeps the hashes that the log's Merkle tree still needs of them, so
 * roots and proofs do not change. The tree is stored in <b>tiles</b> of 256 hashes. Attached to a
 * commit, it makes the store delete those entries before it inserts new ones.
 *
 * @param size the number of cut entries, a positive multiple of {@link #BLOCK}
 * @param version of the last cut entry
 * @param timestamp of the last cut entry
 * @param edge the hashes of the tiles that are partial at this size, from the highest level to 1
 * @param streams of the cut entries, ascending; none if they are too many, or unknown
 * @param archived null if all cut entries have expired
 */
public record LogStart(
    Origin origin,
    long size,
    long version,
    long timestamp,
    List<Hash> edge,
    List<String> streams,
    @Nullable ArchivedRange archived)
    implements Attachment {

  /** The width of a tile. */
  public static final int BLOCK = 256;

  /** A hash of level n covers 2^(8n) entries. Level 0 has the leaves. */
  private static final int LEVEL_BITS = 8;

  private static final int LEVELS = Limits.VERSION_BITS / LEVEL_BITS;
  private static final int TAG = 1;

  /** The most streams that a cut lists. With more, it lists none and may include any stream. */
  static final int MAX_STREAMS = 32;

  /** Refuses inconsistent values with an {@link IllegalArgumentException}. */
  public LogStart {
    edge = List.copyOf(edge);
    streams = Records.ascending("streams", streams, one -> one, MAX_STREAMS);
    streams.forEach(StreamPattern::requireName);
    Checks.atLeast("timestamp", timestamp, 0);
    if (size < BLOCK || size % BLOCK != 0) {
      throw new IllegalArgumentException("cut: got " + size + ", want a multiple of " + BLOCK);
    }
    Checks.version(version, size);
    Checks.range("hashes of a cut", edge.size(), above(size, 0), above(size, 0));
  }

  /** A cut of expired entries. */
  public LogStart(
      Origin origin,
      long size,
      long version,
      long timestamp,
      List<Hash> edge,
      List<String> streams) {
    this(origin, size, version, timestamp, edge, streams, null);
  }

  /** This cut with an archived part, unless that begins at or after it. */
  public LogStart with(@Nullable ArchivedRange range) {
    return new LogStart(
        origin,
        size,
        version,
        timestamp,
        edge,
        streams,
        range != null && range.from().size() < size ? range : null);
  }

  /** Whether an entry before this cut can be in the archive. Otherwise it has expired. */
  public boolean mayHaveArchived(EntryHeader entry) {
    return archived != null
        && entry.sequence() >= archived.from().size()
        && archived.mayInclude(entry.stream()::equals);
  }

  /**
   * The start after cutting further.
   *
   * @param before null if the log is not cut yet
   * @param entries the first stored ones, in whole blocks
   */
  public static LogStart after(@Nullable LogStart before, List<EntrySummary> entries) {
    long size = before == null ? 0 : before.size;
    EntrySummary last = entries.get(entries.size() - 1);
    if (entries.get(0).header().sequence() != size
        || last.header().sequence() != size + entries.size() - 1
        || entries.size() % BLOCK != 0) {
      throw new IllegalArgumentException("The entries are not whole blocks from sequence " + size);
    }
    SortedSet<String> streams = new TreeSet<>(before == null ? List.of() : before.streams);
    entries.forEach(one -> streams.add(one.header().stream()));
    // An earlier cut without a list may include any stream, so the new cut cannot have one either.
    boolean listed = streams.size() <= MAX_STREAMS && (before == null || !before.streams.isEmpty());
    return after(
        before,
        entries.stream().map(one -> one.entry().leaf()).toList(),
        last.stamp(),
        listed ? List.copyOf(streams) : List.of());
  }

  /** The same from the entries' leaves, and the stamp of the last one. */
  public static LogStart after(
      @Nullable LogStart before, List<Hash> leaves, Stamp last, List<String> streams) {
    long size = before == null ? 0 : before.size;
    List<Hash> edge = new ArrayList<>(before == null ? List.of() : before.edge);
    for (Hash leaf : leaves) {
      edge.add(leaf);
      // This works like a carry in base 256: a full tile is replaced by its root, which may in turn
      // fill the tile of the next level.
      for (long full = ++size; full % BLOCK == 0; full /= BLOCK) {
        List<Hash> tile = edge.subList(edge.size() - BLOCK, edge.size());
        Hash root = MerkleTree.root(tile);
        tile.clear();
        edge.add(root);
      }
    }
    return new LogStart(last.origin(), size, last.version(), last.timestamp(), edge, streams);
  }

  /** Whether an entry of this stream can be among the cut ones. */
  public boolean mayInclude(String stream) {
    return streams.isEmpty() || streams.contains(stream);
  }

  /**
   * The number of hashes in the partial tile of a level, which is that digit of the size in base
   * 256.
   */
  private static int width(long size, int level) {
    return (int) ((size >>> (LEVEL_BITS * level)) % BLOCK);
  }

  /** The number of the edge's hashes above a level. */
  private static int above(long size, int level) {
    return IntStream.range(level + 1, LEVELS).map(one -> width(size, one)).sum();
  }

  /** The root of the 256^level entries from position * 256^level on, if the edge has it. */
  public Optional<Hash> hash(int level, long position) {
    long count = level < LEVELS ? size >>> (LEVEL_BITS * level) : 0;
    return position < count && position / BLOCK == count / BLOCK
        ? Optional.of(edge.get(above(size, level) + (int) (position % BLOCK)))
        : Optional.empty();
  }

  /** The tree over the cut entries. */
  public Frontier frontier() {
    ByteBuffer bytes =
        ByteBuffer.allocate(Long.BYTES + Long.bitCount(size) * Hash.SIZE).putLong(size);
    // A frontier has one root for each set bit of the size, largest first. Bit b stands for 2^b
    // entries, which the next 2^(b % 8) hashes of the edge cover, at level b / 8.
    int at = 0;
    for (long left = size; left > 0; left -= Long.highestOneBit(left)) {
      int count = 1 << (Long.numberOfTrailingZeros(Long.highestOneBit(left)) % LEVEL_BITS);
      bytes.put(MerkleTree.root(edge.subList(at, at + count)).bytes());
      at += count;
    }
    return Frontier.decode(bytes.array());
  }

  /** An upper bound of the bytes that the start at this size takes in a message. */
  static int weight(long size) {
    return 256 + 2 * MAX_STREAMS * (StreamPattern.MAX_CHARS + 2) + (Hash.SIZE + 8) * above(size, 0);
  }

  @Override
  public String key() {
    return origin.toString();
  }

  /** The canonical bytes; at most 50,000. */
  public byte[] encode() {
    CanonicalWriter out = new CanonicalWriter(TAG);
    out.text(origin.node())
        .number(origin.incarnation())
        .number(size)
        .number(version)
        .number(timestamp)
        .records(edge, (hash, to) -> to.hash(hash))
        .texts(streams)
        .flag(archived != null);
    if (archived != null) {
      archived.write(out);
    }
    return out.toByteArray();
  }

  /** Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. */
  public static LogStart decode(byte[] bytes) {
    CanonicalReader in = new CanonicalReader(bytes);
    Checks.range("tag", in.number(), TAG, TAG);
    LogStart start =
        new LogStart(
            new Origin(in.name(), in.number()),
            in.natural(),
            in.natural(),
            in.natural(),
            in.records(LEVELS * BLOCK, FieldReader::hash),
            in.texts(MAX_STREAMS),
            in.flag() ? ArchivedRange.read(in) : null);
    in.end();
    return start;
  }
}
