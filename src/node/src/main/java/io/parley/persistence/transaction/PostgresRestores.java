package io.parley.persistence.transaction;

import jakarta.persistence.EntityManager;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Notices that a PostgreSQL database was restored, and then ends the node's incarnation, so that no
 * version is issued twice. The database records facts about itself that a restore changes.
 *
 * <p>Loading a dump writes every row in a new transaction, and mostly into a new table. A vacuum
 * and {@code pg_upgrade} keep a row's {@code xmin} and its table's OID. A recovery to a point in
 * time and a standby's promotion begin a new timeline. A copy of the server's files changes
 * nothing, and goes unnoticed.
 */
@NullMarked
public final class PostgresRestores {
  /** The anchor is a row that is never updated, so only a restore changes its {@code xmin}. */
  private static final String ADD_ANCHOR =
      "insert into parley_setting (name, content) values (?, '') on conflict (name) do nothing";

  private static final String IDENTITY =
      "select concat_ws(',', d.oid, s.tableoid, s.xmin) from parley_setting s, pg_database d"
          + " where s.name = ? and d.datname = current_database()";

  /**
   * The timeline is the first 8 digits of the current WAL file's name. The control file would have
   * a new timeline only after the next checkpoint.
   */
  private static final String TIMELINE = "select left(pg_walfile_name(pg_current_wal_lsn()), 8)";

  private static final String PUT =
      "insert into parley_setting (name, content) values (?, ?)"
          + " on conflict (name) do update set content = excluded.content";

  private final Transactions reads;
  private final Transactions writes;

  /** Empty if the server does not tell it. */
  private volatile Optional<String> timeline;

  private PostgresRestores(Transactions reads, Transactions writes) {
    this.reads = reads;
    this.writes = writes;
    try {
      timeline = Optional.of(readTimeline());
    } catch (RuntimeException e) {
      // Hosted variants of PostgreSQL may lack these functions, or forbid them.
      System.getLogger(PostgresRestores.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "PostgreSQL does not tell its timeline, so a recovery to a point in time would go unnoticed. Let the node's role call pg_walfile_name and pg_current_wal_lsn",
              e);
      timeline = Optional.empty();
    }
  }

  /**
   * Checks a migrated database, before the store is loaded.
   *
   * @param writes fail while another node has the database
   */
  public static PostgresRestores check(
      Transactions reads, Transactions writes, DatabaseHealth health) {
    PostgresRestores restores = new PostgresRestores(reads, writes);
    List<String> causes = new ArrayList<>();
    writes.run(em -> restores.adopt(em, causes));
    if (!causes.isEmpty()) {
      health.restored(
          causes.get(0)
              + ". The node writes as a new incarnation, and peers return later writes. Repeat"
              + " later changes to its own users and peers. If it has no peers, also repeat later"
              + " erasures");
    }
    return restores;
  }

  private void adopt(EntityManager em, List<String> causes) {
    Statements.update(em, ADD_ANCHOR, SettingRow.ANCHOR);
    String identity =
        Statements.query(em, IDENTITY, row -> row.getString(1), SettingRow.ANCHOR).get(0);
    if (replace(em, SettingRow.IDENTITY, identity)) {
      causes.add("it was restored or copied");
    }
    if (timeline.isPresent() && replace(em, SettingRow.TIMELINE, timeline.get())) {
      causes.add("its server is on another timeline, as after a restore or a failover");
    }
    if (!causes.isEmpty()) {
      SettingRow.delete(em, SettingRow.CURRENT_ORIGIN);
      long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
      Statements.update(em, PUT, SettingRow.RESTORED, Long.toString(now));
    }
  }

  /** Returns whether the setting had another value. An earlier release has recorded none. */
  private static boolean replace(EntityManager em, String name, String content) {
    boolean differs = SettingRow.content(em, name).filter(old -> !old.equals(content)).isPresent();
    Statements.update(em, PUT, name, content);
    return differs;
  }

  /**
   * Records the timeline after a failover that the running node has dealt with, so that the next
   * start does not take it for a restore. Call it every second.
   *
   * @param requireCommits throws unless the database has all commits that the node counts on
   */
  public void follow(Runnable requireCommits) {
    try {
      // Read before the check, so that no later failover is recorded unchecked.
      Optional<String> now = timeline.map(known -> readTimeline());
      if (!now.equals(timeline)) {
        requireCommits.run();
        writes.run(em -> Statements.update(em, PUT, SettingRow.TIMELINE, now.orElseThrow()));
        timeline = now;
      }
    } catch (RuntimeException e) {
      throw StoreFailure.of("follow the timeline", e);
    }
  }

  private String readTimeline() {
    List<String> found = new ArrayList<>();
    reads.run(em -> found.addAll(Statements.query(em, TIMELINE, row -> row.getString(1))));
    return found.get(0);
  }
}
