package io.parley.persistence.index;

import io.parley.persistence.lookup.ShortHash;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.internal.Producer;
import jakarta.persistence.EntityManager;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Records which writers have used a source in which streams. A <b>source</b> is the name under
 * which a producer numbers its events. Each combination is a {@link Producer}, whose numbers {@link
 * SourceRanges} tracks separately, because any user can name any source.
 *
 * <p>Older releases recorded numbers only for the source as a whole. Suppose {@code till} has 1 to
 * 90 from such a release, and ann now appends 91. Nobody knows who wrote 1 to 90, so they are
 * assigned to the <b>unknown writer</b>, whose name is null. Only 91 becomes ann's.
 */
@NullMarked
final class SourceProducers {
  private static final String INSERT =
      "insert into parley_source_producer (source_hash, producer, stream)"
          + " select cast(? as uuid), cast(? as varchar), cast(? as varchar) where not exists"
          + " (select 1 from parley_source_producer where source_hash = ? and producer = ? and stream = ?)";

  /** Gives the unknown writer all ranges of a source, unless that writer has ranges already. */
  private static final String COPY_RANGES =
      "insert into parley_source_range (source_hash, first_sequence, last_sequence)"
          + " select cast(? as uuid), first_sequence, last_sequence from parley_source_range"
          + " where source_hash = ? and not exists"
          + " (select 1 from parley_source_range r where r.source_hash = ?)";

  private record Use(String source, Producer producer) {}

  private SourceProducers() {}

  static List<Producer> read(EntityManager em, String source) {
    return Statements.query(
        em,
        "select producer, stream from parley_source_producer where source_hash = ?",
        row -> new Producer(row.getString(1), row.getString(2)),
        hash(source));
  }

  /**
   * Records the writers and streams of the entries that have a source's number. Call it before
   * those numbers are added, or they would be assigned to the unknown writer too.
   */
  static void add(EntityManager em, List<Entry> entries) {
    Set<Use> uses = new LinkedHashSet<>();
    for (Entry entry : entries) {
      Identity identity = entry.attributes().identity();
      if (identity != null && identity.source() != null && identity.sequence() > 0) {
        String id = Producer.id(identity.source(), entry.attributes().writer());
        uses.add(new Use(identity.source(), new Producer(id, entry.stream())));
      }
    }
    // The insert returns the uses that were known, which leaves the new ones.
    Set<Use> added = new LinkedHashSet<>(uses);
    insertMissing(em, List.copyOf(uses)).forEach(added::remove);
    added.stream().map(Use::source).distinct().forEach(source -> assignOldNumbersOnce(em, source));
  }

  /**
   * Assigns all numbers that a source has so far to the unknown writer, unless the source's {@link
   * Producer#marker} is set. Without that flag, bob's first entry would repeat this, and assign
   * ann's 91 as well. The table of producers cannot serve as the flag: a node that joined after a
   * cut has received the numbers and the flag from its peers, but no producers.
   */
  private static void assignOldNumbersOnce(EntityManager em, String source) {
    UUID marker = hash(Producer.marker(source));
    if (SourceRanges.read(em, marker, 0, 1).isEmpty()) {
      Statements.insert(em, List.of(new SourceRangeRow(marker, 1, 1)));
      UUID unknown = hash(Producer.source(Producer.id(source, null)));
      Statements.update(em, COPY_RANGES, unknown, hash(source), unknown);
    }
  }

  /** Inserts the uses that are new, and returns the others. */
  private static List<Use> insertMissing(EntityManager em, List<Use> uses) {
    return Statements.updateEach(
        em,
        INSERT,
        uses,
        use -> {
          UUID source = hash(use.source());
          String id = use.producer().id();
          String stream = use.producer().stream();
          return new Object[] {source, id, stream, source, id, stream};
        });
  }

  private static UUID hash(String source) {
    return ShortHash.of(source).uuid();
  }
}
