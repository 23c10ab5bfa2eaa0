package io.parley.persistence.h2;

import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.util.UUID;

/**
 * A random value in the settings table, which shows whether H2 still has a transaction.
 *
 * <p>H2 can close itself after an error, and the next connection reopens it without its unstored
 * data. Suppose that happens between a commit and the store that follows it. Both succeed, and yet
 * the commit is gone. So {@link H2Transactions} writes a new token within the transaction, and
 * requires it just before the store.
 *
 * <p>Tokens are also numbered, so that the {@link TokenFile} can tell an older database from a
 * newer.
 */
final class WriteToken {
  private WriteToken() {}

  /** Returns a token that this database has never had. */
  static String next() {
    return UUID.randomUUID().toString();
  }

  /** Replaces the database's token, and returns the new one's number. */
  static long write(EntityManager em, String token) {
    long number = number(em) + 1;
    write(em, token, number);
    return number;
  }

  static void write(EntityManager em, String token, long number) {
    em.flush();
    Statements.update(
        em,
        "merge into parley_setting (name, content) key (name) values (?, ?)",
        SettingRow.STORED,
        number + ":" + token);
  }

  /** The number of the database's token. It is 0 if there is none, or an older release wrote it. */
  static long number(EntityManager em) {
    String content = content(em);
    int end = content.indexOf(':');
    return end < 0 ? 0 : Long.parseLong(content.substring(0, end));
  }

  /** Throws unless this is the database's token. */
  static void require(EntityManager em, String token) {
    if (!content(em).endsWith(":" + token)) {
      throw new StoreException("the database has closed itself, and lacks what was written", null);
    }
  }

  private static String content(EntityManager em) {
    return SettingRow.content(em, SettingRow.STORED).orElse("");
  }
}
