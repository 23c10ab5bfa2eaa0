package io.parley.persistence.h2;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import io.parley.persistence.transaction.SettingRow;
import io.parley.persistence.transaction.Transactions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Keeps the number of the last stored {@link WriteToken} in a file beside the database, so that a
 * start notices if the database has gone back since a kill.
 *
 * <p>That happens if another tool opens and closes the database; see {@link StaleChunks}. The
 * {@link RedoLog} cannot always show it. It replays the writer's commits, but has no record of
 * others, such as the removal of a user. And with {@code WRITE_DELAY=0} there is no redo log.
 *
 * <p>The number is written after the store, so a kill in between raises no false alarm. The file is
 * never forced to disk, because a lower number only checks less. A clean stop deletes it.
 */
final class TokenFile {
  private final EmbeddedDatabase database;
  private final Path path;

  TokenFile(EmbeddedDatabase database) {
    this.database = database;
    this.path = database.beside("stored");
  }

  /**
   * Reports a database that lacks a stored transaction, and ends the incarnation. Call it before
   * any new token is written, because that would make up for a lost one.
   */
  void check(Transactions transactions) {
    long stored = read();
    if (stored == 0) {
      return;
    }
    transactions.run(
        em -> {
          if (WriteToken.number(em) < stored) {
            SettingRow.delete(em, SettingRow.CURRENT_ORIGIN);
            WriteToken.write(em, WriteToken.next(), stored);
            database
                .health()
                .lost(
                    database.file()
                        + " is older than the node left it, as when another tool has opened it"
                        + " after a kill. Acknowledged writes may be lost. The node writes as a new"
                        + " incarnation, and peers return what they had received. Repeat recent"
                        + " changes to its own users, its peers and its settings");
          }
        });
  }

  private long read() {
    try {
      byte[] bytes = Files.readAllBytes(path);
      // A kill can leave a new file empty.
      return bytes.length == Long.BYTES ? ByteBuffer.wrap(bytes).getLong() : 0;
    } catch (NoSuchFileException e) {
      return 0;
    } catch (IOException e) {
      warn(e);
      return 0;
    }
  }

  /** Records the number of a token that the database's file has. */
  void write(long number) {
    try {
      // It is overwritten in place, because a kill after a truncation would lose the number.
      Files.write(path, ByteBuffer.allocate(Long.BYTES).putLong(number).array(), CREATE, WRITE);
    } catch (IOException e) {
      warn(e);
    }
  }

  void delete() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      warn(e);
    }
  }

  /** The database itself has the transaction, so a failure here must not fail it. */
  private void warn(IOException e) {
    database
        .health()
        .warn(
            "stored",
            path
                + " cannot be used, so lost commits may go unnoticed after a kill: "
                + e
                + ". Check its permissions, and those of its folder");
  }
}
