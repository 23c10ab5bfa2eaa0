package io.parley.persistence.lookup;

import io.parley.merkle.Hash;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryHeader;
import jakarta.persistence.EntityManager;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Reads and writes the table {@code parley_changed_entry}. It names the stored entries that have
 * changed since the last commit of the Lucene indexes of ids and keys. A row is committed together
 * with the change, so after a crash {@link LogReplay} knows which entries to index again.
 *
 * <p>A row's content is one byte that says whether a key was erased, the start and end of each
 * range of {@link Positions}, and a checksum.
 */
public final class ChangedEntries {
  private static final int CHECKSUM_BYTES = 8;

  /**
   * What the rows say together.
   *
   * @param erased whether an entry with a key was erased
   * @param intact false if a row is damaged, so that the positions are unknown
   */
  record Changed(Positions positions, boolean erased, boolean intact) {}

  private ChangedEntries() {}

  /** These entries have lost their bodies, or have got them back. */
  public static void bodiesChanged(EntryTable table, List<Entry> entries) {
    replaced(table, entries.stream().filter(ChangedEntries::dependsOnBody).toList());
  }

  /** These entries have taken the place of others, such as damaged ones. */
  public static void replaced(EntryTable table, List<Entry> entries) {
    Positions positions = new Positions();
    entries.forEach(entry -> positions.add(table.id(entry.sequence())));
    write(table.em(), positions, entries.stream().anyMatch(ChangedEntries::hadErasedKey));
  }

  /** The entries from a sequence on are removed. */
  public static void truncated(EntryTable table, long from) {
    Positions positions = new Positions();
    // The range runs to the end of the origin's positions, by which LogReplay knows a truncation.
    positions.add(table.id(from), OriginKey.of(table.originNo() + 1, 0));
    write(table.em(), positions, false);
  }

  /**
   * Whether the change of an entry's body affects its postings. The key is in the body, so its
   * posting comes and goes with it. The posting of an identity outlives the body, but a body that
   * returns tells whether it may expire ({@link Posting#MAY_EXPIRE}).
   */
  static boolean dependsOnBody(Entry changed) {
    return isKeyed(changed) || (changed.hasBody() && changed.header().identity() != null);
  }

  static boolean isKeyed(Entry entry) {
    return entry.header().partition() != EntryHeader.NO_PARTITION;
  }

  static boolean hadErasedKey(Entry entry) {
    Absence absence = entry.absence();
    return isKeyed(entry) && absence != null && absence.cause() == Absence.Cause.ERASED;
  }

  private static void write(EntityManager em, Positions positions, boolean erased) {
    if (positions.isEmpty()) {
      return;
    }
    ByteBuffer content =
        ByteBuffer.allocate(1 + 2 * Long.BYTES * positions.ranges().size() + CHECKSUM_BYTES);
    content.put((byte) (erased ? 1 : 0));
    positions.ranges().forEach((from, to) -> content.putLong(from).putLong(to));
    content.putLong(checksum(content.array()));
    Statements.update(
        em,
        "insert into parley_changed_entry (id, content) values (?, ?)",
        UUID.randomUUID(),
        content.array());
  }

  private static long checksum(byte[] content) {
    return ShortHash.of(Hash.sha256(Arrays.copyOf(content, content.length - CHECKSUM_BYTES)))
        .high();
  }

  static Changed read(EntityManager em) {
    Positions positions = new Positions();
    boolean erased = false;
    for (byte[] content :
        Statements.query(em, "select content from parley_changed_entry", row -> row.getBytes(1))) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      if (content.length <= CHECKSUM_BYTES
          || bytes.getLong(content.length - CHECKSUM_BYTES) != checksum(content)) {
        return new Changed(positions, false, false);
      }
      erased |= bytes.get() == 1;
      while (bytes.remaining() > CHECKSUM_BYTES) {
        positions.add(bytes.getLong(), bytes.getLong());
      }
    }
    return new Changed(positions, erased, true);
  }

  static List<UUID> rows(EntityManager em) {
    return Statements.query(
        em, "select id from parley_changed_entry", row -> row.getObject(1, UUID.class));
  }

  static void delete(EntityManager em, List<UUID> rows) {
    Statements.updateEach(
        em, "delete from parley_changed_entry where id = ?", rows, id -> new Object[] {id});
  }
}
