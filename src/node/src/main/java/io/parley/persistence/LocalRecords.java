package io.parley.persistence;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.LocalRecord;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.Optional;

/**
 * Reads and writes {@link LocalRecord}s: texts by key that a node keeps for itself, such as the
 * progress of a background job. They are committed with the replica's changes, but never
 * replicated.
 */
public final class LocalRecords implements LocalRecord.Source {
  private final Reads reads;

  /** Uses the database of {@code store}. */
  public LocalRecords(JpaStore store) {
    this.reads = store.reads();
  }

  @Override
  public Optional<String> read(String key) {
    return reads.read(
        "a local record",
        em ->
            Statements.query(
                    em,
                    "select content from parley_local_record where name = ?",
                    row -> row.getString(1),
                    key)
                .stream()
                .findFirst());
  }

  /** When the database was last restored from a backup, in microseconds; 0 if that is not known. */
  public long restored() {
    String time =
        reads
            .read("the time of a restore", em -> SettingRow.content(em, SettingRow.RESTORED))
            .orElse("0");
    return Long.parseLong(time);
  }

  /**
   * Applies the deletions, and then the other records. A record without a text deletes all keys
   * that begin with its key.
   */
  static void write(EntityManager em, List<LocalRecord> records) {
    for (LocalRecord record : records) {
      if (record.text() == null) {
        Statements.update(
            em,
            "delete from parley_local_record where name like ? escape '!'",
            record.key().replaceAll("[!%_]", "!$0") + "%");
      }
    }
    for (LocalRecord record : records) {
      String text = record.text();
      if (text != null
          && Statements.update(
                  em,
                  "update parley_local_record set content = ? where name = ?",
                  text,
                  record.key())
              == 0) {
        Statements.update(
            em,
            "insert into parley_local_record (name, content) values (?, ?)",
            record.key(),
            text);
      }
    }
  }
}
