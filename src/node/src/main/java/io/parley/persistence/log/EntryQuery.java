package io.parley.persistence.log;

import io.parley.merkle.Hash;
import io.parley.persistence.transaction.Statements;
import jakarta.persistence.EntityManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries by their ids, in ascending order. One statement reads both the rows and the blocks,
 * so it sees an entry exactly once while the writer moves it from one table to the other (see
 * {@link EntryWriter}). The constants differ in how much of each entry they load. An <b>outline</b>
 * is an entry without its payload, but with its absence, which is the reason why it has no body.
 */
enum EntryQuery {
  /** Without payloads. */
  HEADERS("cast(null as bytea)", "", "null"),

  /** With absences, but without payloads. */
  OUTLINES(Sql.ABSENCE, "", "null"),

  /** Outlines, except those whose payload has another size than their header says. */
  SIZED(
      Sql.ABSENCE,
      " and (" + EntryRow.SQL_ABSENT + " or octet_length(e.payload) = e.size_bytes)",
      "null"),

  /** Whole entries, except those that are too large for a block. */
  SMALL("e.payload", " and e.size_bytes <= " + EntryBlock.MAX_PAYLOAD_BYTES, "e.bodies"),

  WHOLE("e.payload", "", "e.bodies");

  /** A row, and its leaf if a tile has it. */
  record WithLeaf(EntryRow row, byte @Nullable [] leaf) {}

  private static final class Sql {
    static final String ABSENCE = "case when " + EntryRow.SQL_ABSENT + " then e.payload end";
    static final String RANGE = "e.id >= ? and e.id < ?%s order by e.id";

    /** With an array, one statement serves any number of ids. */
    static final String AMONG = "e.id = any(?)%s order by e.id fetch first ? rows only";

    static final String WITH_LEAVES =
        union("e.payload, " + leaves(1), "", "e.bodies, " + leaves(EntryBlock.WIDTH), AMONG);

    /**
     * Builds a statement over both tables. A result row is a block if its media type (column 4) is
     * null. Column 6 then holds the block's headers, and column 8 its bodies.
     *
     * @param ofRow the columns from 8 on, for an entry with its own row
     * @param rowFilter a further condition on those entries, or empty
     * @param ofBlock the columns from 8 on, for a block
     * @param where {@link #RANGE} or {@link #AMONG}; its parameters must be bound once for each
     *     table
     */
    static String union(String ofRow, String rowFilter, String ofBlock, String where) {
      return "(select e.id, e.version, e.stamp, e.media_type, e.size_bytes, e.digest, e.salt, "
          + ofRow
          + " from parley_entry e where "
          + where.formatted(rowFilter)
          + ") union all (select e.id, null, null, null, null, e.headers, null, "
          + ofBlock
          + " from parley_entry_block e where "
          + where.formatted("")
          + ")";
    }

    /**
     * A subquery for {@code count} leaf hashes, from that of {@code e.id} on. It gives null if
     * their tile is not stored. Its parameter is what must be added to {@code e.id / 256} to get
     * the id of the tile, which is the same for all entries of an origin.
     */
    private static String leaves(int count) {
      return String.format(
          Locale.ROOT,
          "(select substring(t.hashes from cast(mod(e.id, %1$d) as integer) * %2$d + 1 for %3$d)"
              + " from parley_tile t where t.id = e.id / %1$d + cast(? as bigint))",
          TileRow.WIDTH,
          Hash.SIZE,
          count * Hash.SIZE);
    }
  }

  /**
   * The most ids in one statement. It is small because each id may load a whole block, and because
   * H2 compares each row that it finds with every id.
   */
  static final int IDS_AT_ONCE = 64;

  private final String range;
  private final String among;

  EntryQuery(String ofRow, String rowFilter, String ofBlock) {
    range = Sql.union(ofRow, rowFilter, ofBlock, Sql.RANGE);
    among = Sql.union(ofRow, rowFilter, ofBlock, Sql.AMONG);
  }

  /** The entries with ids in [{@code from}, {@code to}). */
  List<EntryRow> range(EntityManager em, long from, long to) {
    if (from >= to) {
      return List.of();
    }
    LongToIntFunction wanted = block -> before(block, to) & ~before(block, from);
    return sorted(
        Statements.query(
            em, range, columns -> rows(columns, wanted), from, to, EntryBlock.idOf(from), to),
        Comparator.comparingLong(row -> row.id));
  }

  /** Returns the {@link EntryBlock#bit}s of a block's entries that come before an id. */
  private static int before(long block, long id) {
    return (int) ((1L << Math.max(0, Math.min(EntryBlock.WIDTH, id - block))) - 1);
  }

  /** The entries with these ascending ids. */
  List<EntryRow> among(EntityManager em, List<Long> ids) {
    List<List<EntryRow>> found = new ArrayList<>();
    for (Ids some : Ids.inParts(ids)) {
      Long[] blocks = some.blocks();
      found.addAll(
          Statements.query(
              em,
              among,
              columns -> rows(columns, some::wanted),
              some.entries,
              some.entries.length,
              blocks,
              blocks.length));
    }
    return sorted(found, Comparator.comparingLong(row -> row.id));
  }

  /** The whole entries with these ascending ids, which are of one origin. */
  static List<WithLeaf> withLeaves(EntityManager em, List<Long> ids) {
    List<List<WithLeaf>> found = new ArrayList<>();
    for (Ids some : Ids.inParts(ids)) {
      int originNo = OriginKey.originNo(some.entries[0]);
      long tileOffset = TileRow.id(originNo, 0, 0) - OriginKey.of(originNo, 0) / TileRow.WIDTH;
      Long[] blocks = some.blocks();
      found.addAll(
          Statements.query(
              em,
              Sql.WITH_LEAVES,
              columns -> withLeaves(columns, some),
              tileOffset,
              some.entries,
              some.entries.length,
              tileOffset,
              blocks,
              blocks.length));
    }
    return sorted(found, Comparator.comparingLong(one -> one.row().id));
  }

  private static List<WithLeaf> withLeaves(ResultSet columns, Ids ids) throws SQLException {
    long first = columns.getLong(1);
    byte[] leaves = columns.getBytes(9);
    List<WithLeaf> found = new ArrayList<>();
    for (EntryRow row : rows(columns, ids::wanted)) {
      int at = (int) (row.id - first) * Hash.SIZE;
      boolean known = leaves != null && at + Hash.SIZE <= leaves.length;
      found.add(new WithLeaf(row, known ? Arrays.copyOfRange(leaves, at, at + Hash.SIZE) : null));
    }
    return found;
  }

  private static List<EntryRow> rows(ResultSet columns, LongToIntFunction wanted)
      throws SQLException {
    long id = columns.getLong(1);
    String mediaType = columns.getString(4);
    if (mediaType == null) {
      return EntryBlock.unpack(id, columns.getBytes(6), columns.getBytes(8), wanted.applyAsInt(id));
    }
    EntryRow row = new EntryRow();
    row.id = id;
    row.version = columns.getLong(2);
    row.stamp = columns.getLong(3);
    row.mediaType = mediaType;
    row.sizeBytes = columns.getInt(5);
    row.digest = columns.getBytes(6);
    row.prefix = columns.getBytes(7);
    row.payload = columns.getBytes(8);
    return List.of(row);
  }

  private static <T> List<T> sorted(List<List<T>> parts, Comparator<T> order) {
    List<T> all = new ArrayList<>();
    parts.forEach(all::addAll);
    all.sort(order);
    return all;
  }

  /** The ids of one statement. */
  private static final class Ids {
    final Long[] entries;
    private final Map<Long, Integer> wanted = new LinkedHashMap<>();

    Ids(List<Long> ids) {
      entries = ids.toArray(Long[]::new);
      ids.forEach(id -> wanted.merge(EntryBlock.idOf(id), EntryBlock.bit(id), (a, b) -> a | b));
    }

    static List<Ids> inParts(List<Long> ids) {
      List<Ids> parts = new ArrayList<>();
      for (int from = 0; from < ids.size(); from += IDS_AT_ONCE) {
        parts.add(new Ids(ids.subList(from, Math.min(ids.size(), from + IDS_AT_ONCE))));
      }
      return parts;
    }

    Long[] blocks() {
      return wanted.keySet().toArray(Long[]::new);
    }

    int wanted(long block) {
      return wanted.getOrDefault(block, 0);
    }
  }
}
