package io.parley.persistence.index;

import io.parley.persistence.lookup.ShortHash;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.internal.Producer;
import io.parley.replica.internal.identity.SourceNumbers;
import jakarta.persistence.EntityManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Records which sequence numbers of each source have been logged, as merged ranges in {@link
 * SourceRangeRow}s. A <b>source</b> is the name under which a producer numbers its events, and the
 * ranges show which events are missing. Each number is recorded three times: for the source, for
 * its writer, and for its stream.
 */
final class SourceRanges {
  /** The usual case, which needs no read: the numbers follow the source's last range. */
  private static final String EXTEND =
      "update parley_source_range set last_sequence = ? where source_hash = ? and last_sequence = ?"
          + " and not exists (select 1 from parley_source_range r where r.source_hash = ? and r.last_sequence > ?)";

  private SourceRanges() {}

  /** The first ranges that end at or after {@code from}. */
  static List<SequenceRange> read(EntityManager em, UUID source, long from, long max) {
    return Statements.query(
        em,
        "select first_sequence, last_sequence from parley_source_range"
            + " where source_hash = ? and last_sequence >= ?"
            + " order by source_hash, last_sequence fetch first ? rows only",
        row -> new SequenceRange(row.getLong(1), row.getLong(2)),
        source,
        from,
        max);
  }

  /** Records the sequence numbers of these entries. Known numbers change nothing. */
  static void add(EntityManager em, List<Entry> entries) {
    SourceProducers.add(em, entries);
    // The update returns the ranges for which it matched no row. Only those need a merge.
    Statements.updateEach(
            em,
            EXTEND,
            ranges(entries),
            r ->
                new Object[] {
                  r.lastSequence,
                  r.sourceHash,
                  r.firstSequence - 1,
                  r.sourceHash,
                  r.firstSequence - 1
                })
        .forEach(range -> merge(em, range));
  }

  /**
   * Records numbers that a replicated cell lists, for entries that this node may never have had.
   */
  static void add(EntityManager em, SourceNumbers numbers) {
    List<SourceNumbers.Range> stored =
        read(em, numbers.source(), numbers.ranges().get(0).first(), numbers.ranges().size())
            .stream()
            .map(range -> new SourceNumbers.Range(range.first(), range.last()))
            .toList();
    // Most nodes have had the entries, so one read usually shows that nothing is to be written.
    SourceNumbers known = new SourceNumbers(numbers.source(), stored);
    for (SourceNumbers.Range range : numbers.ranges()) {
      if (!known.covers(new SourceNumbers(numbers.source(), List.of(range)))) {
        merge(em, new SourceRangeRow(numbers.source(), range.first(), range.last()));
      }
    }
  }

  /**
   * The hashes of the next sources, ascending. It takes one query for each, because a single query
   * would scan all ranges, and a source may have many.
   */
  static List<UUID> sources(EntityManager em, @Nullable UUID after, int max) {
    String select = "select source_hash from parley_source_range";
    String first = " order by source_hash fetch first 1 row only";
    Statements.RowMapper<UUID> hash = row -> row.getObject(1, UUID.class);
    List<UUID> sources = new ArrayList<>();
    for (UUID last = after; sources.size() < max; last = sources.get(sources.size() - 1)) {
      if (!sources.addAll(
          last == null
              ? Statements.query(em, select + first, hash)
              : Statements.query(em, select + " where source_hash > ?" + first, hash, last))) {
        break;
      }
    }
    return sources;
  }

  /**
   * Removes a number from a source, and from the separate ranges of all of its writers and streams.
   */
  static void remove(EntityManager em, String source, long sequence) {
    for (Producer one : SourceProducers.read(em, source)) {
      removeOne(em, Producer.source(one.id()), sequence);
      removeOne(em, Producer.source(Producer.ofStream(source, one.stream())), sequence);
    }
    removeOne(em, Producer.source(Producer.id(source, null)), sequence);
    removeOne(em, source, sequence);
  }

  private static void removeOne(EntityManager em, String source, long sequence) {
    UUID hash = ShortHash.of(source).uuid();
    for (SequenceRange range : read(em, hash, sequence, 1)) {
      if (range.first() <= sequence) {
        Statements.update(
            em,
            "delete from parley_source_range where source_hash = ? and last_sequence = ?",
            hash,
            range.last());
        if (range.first() < sequence) {
          Statements.insert(em, List.of(new SourceRangeRow(hash, range.first(), sequence - 1)));
        }
        if (sequence < range.last()) {
          Statements.insert(em, List.of(new SourceRangeRow(hash, sequence + 1, range.last())));
        }
      }
    }
  }

  /**
   * Joins the entries' numbers into ranges, under the three names that each number is recorded for.
   */
  private static List<SourceRangeRow> ranges(List<Entry> entries) {
    Map<String, SortedSet<Long>> sources = new HashMap<>();
    for (Entry entry : entries) {
      Identity identity = entry.attributes().identity();
      if (identity != null && identity.sequence() > 0) {
        String source = Objects.requireNonNull(identity.source());
        for (String name :
            List.of(
                source,
                Producer.source(Producer.id(source, entry.attributes().writer())),
                Producer.source(Producer.ofStream(source, entry.stream())))) {
          sources.computeIfAbsent(name, same -> new TreeSet<>()).add(identity.sequence());
        }
      }
    }
    List<SourceRangeRow> ranges = new ArrayList<>();
    sources.forEach(
        (source, sequences) -> {
          UUID hash = ShortHash.of(source).uuid();
          SourceRangeRow range = null;
          for (long sequence : sequences) {
            if (range == null || range.lastSequence != sequence - 1) {
              range = new SourceRangeRow(hash, sequence, sequence);
              ranges.add(range);
            }
            range.lastSequence = sequence;
          }
        });
    return ranges;
  }

  /** Stores a range in place of all that it touches. */
  private static void merge(EntityManager em, SourceRangeRow range) {
    // Stored ranges do not touch each other, so the new range cannot touch more of them than its
    // length plus one. The cap keeps that limit within an int.
    long mayTouch = Math.min(range.lastSequence - range.firstSequence, Integer.MAX_VALUE - 2) + 2;
    List<SequenceRange> touched =
        read(em, range.sourceHash, range.firstSequence - 1, mayTouch).stream()
            .filter(stored -> stored.first() - 1 <= range.lastSequence)
            .toList();
    if (!touched.isEmpty()) {
      SequenceRange first = touched.get(0);
      SequenceRange last = touched.get(touched.size() - 1);
      Statements.update(
          em,
          "delete from parley_source_range where source_hash = ? and last_sequence between ? and ?",
          range.sourceHash,
          first.last(),
          last.last());
      range.firstSequence = Math.min(range.firstSequence, first.first());
      range.lastSequence = Math.max(range.lastSequence, last.last());
    }
    Statements.insert(em, List.of(range));
  }
}
