package io.parley.persistence.transaction;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import javax.sql.DataSource;

/**
 * The facts about a PostgreSQL database that a node checks before it migrates the schema. The
 * static methods hold the other statements that are specific to PostgreSQL: forcing commits to
 * disk, measuring the tables, and tuning autovacuum.
 *
 * @param fsync whether the server ever syncs its files
 * @param fresh whether Parley's tables are yet to be created
 */
public record PostgresDatabase(
    String name, String encoding, boolean standby, boolean readOnly, boolean fsync, boolean fresh) {
  private static final String ASK =
      "select current_database(), current_setting('server_encoding'), pg_is_in_recovery(),"
          + " current_setting('transaction_read_only') = 'on', current_setting('fsync') = 'on',"
          + " to_regclass(quote_ident(current_schema()) || '.parley_setting') is null";

  /** Makes the current transaction, and only that, wait for the disk. */
  private static final String SYNCHRONOUS =
      "select set_config('synchronous_commit', 'on', true)"
          + " where current_setting('synchronous_commit') = 'off'";

  /** A write without meaning, because only a commit that has written flushes the log. */
  private static final String MARK =
      "insert into parley_setting (name, content) values (?, '')"
          + " on conflict (name) do update set content = excluded.content";

  /**
   * Finds the tables with many deletions that have no options yet, and that this role may alter.
   */
  private static final String UNTUNED =
      "select relname from pg_class where reloptions is null and pg_has_role(relowner, 'usage')"
          + " and relnamespace = quote_ident(current_schema())::regnamespace and relname in"
          + " ('parley_entry', 'parley_stream_run',"
          + " 'parley_tile', 'parley_cell', 'parley_idempotent_answer', 'parley_cut_identity',"
          + " 'parley_segment_page', 'parley_entry_block')";

  /**
   * Finds the columns that PostgreSQL still tries to compress, each as "table alter column". Their
   * content is compressed already, and trying again would cost most of a write.
   */
  private static final String COMPRESSING =
      "select relname || ' alter ' || attname from pg_class c join pg_attribute on attrelid = c.oid"
          + " where atttypid = 'bytea'::regtype and attstorage = 'x' and pg_has_role(relowner, 'usage')"
          + " and relnamespace = quote_ident(current_schema())::regnamespace"
          + " and relname in ('parley_segment_page', 'parley_entry_block')";

  /**
   * Finds {@code parley_entry} unless {@code vacuum_truncate} is set for it. Entries pass through
   * this table on their way into blocks. If a vacuum shrank it, PostgreSQL could cache plans that
   * scan it whole, and keep them while it fills with dead rows.
   */
  private static final String SHRINKING =
      "select relname from pg_class where oid = 'parley_entry'::regclass and pg_has_role(relowner, 'usage')"
          + " and coalesce(reloptions::text, '') not like '%vacuum_truncate%'";

  /**
   * By default, autovacuum waits for a fifth of a table to die, and is throttled below our rate.
   */
  private static final String AUTOVACUUM =
      " set (autovacuum_vacuum_scale_factor = 0.1, autovacuum_vacuum_cost_limit = 2000)";

  private static final String AS_UTF8 = "ENCODING 'UTF8' LOCALE 'C' TEMPLATE template0";

  /** The database behind a data source; empty for another product. */
  public static Optional<PostgresDatabase> of(DataSource source) {
    try (Connection connection = source.getConnection()) {
      if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
        return Optional.empty();
      }
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery(ASK)) {
        row.next();
        return Optional.of(
            new PostgresDatabase(
                row.getString(1),
                row.getString(2),
                row.getBoolean(3),
                row.getBoolean(4),
                row.getBoolean(5),
                row.getBoolean(6)));
      }
    } catch (SQLException e) {
      throw new IllegalStateException("The database does not answer: " + e.getMessage(), e);
    }
  }

  /**
   * Forces all earlier commits to disk, even if {@code synchronous_commit} is off. The write-ahead
   * log is flushed in order, so one synchronous write is enough.
   */
  public static void force(Transactions transactions) {
    transactions.run(
        em -> {
          Statements.query(em, SYNCHRONOUS, row -> row.getString(1));
          Statements.update(em, MARK, SettingRow.STORED);
        });
  }

  /**
   * Transactions that wait for the disk, even if {@code synchronous_commit} is off. Each one asks,
   * because a reload or a failover can change that setting, and a pool's sessions can differ.
   */
  public static Transactions synchronous(Transactions transactions) {
    return new Transactions() {
      @Override
      public void run(Consumer<EntityManager> work) {
        run(TIMEOUT, work);
      }

      @Override
      public void run(Duration timeout, Consumer<EntityManager> work) {
        transactions.run(
            timeout,
            em -> {
              Statements.query(em, SYNCHRONOUS, row -> row.getString(1));
              work.accept(em);
            });
      }
    };
  }

  /** The size of Parley's tables with their indexes. The write-ahead log is the whole server's. */
  public static long tableBytes(Reads reads) {
    String sql =
        "select coalesce(sum(pg_total_relation_size(oid)), 0) from pg_class"
            + " where relkind = 'r' and starts_with(relname, 'parley_') and pg_table_is_visible(oid)";
    return reads
        .withoutFlush()
        .read("the size of tables", em -> Statements.query(em, sql, row -> row.getLong(1)).get(0));
  }

  /** Lets autovacuum keep up with retention. Tables that already have options keep them. */
  public static void tune(Transactions transactions, DatabaseHealth health) {
    try {
      transactions.run(
          em -> {
            Statements.update(em, "set local lock_timeout = '3s'");
            for (String table : Statements.query(em, UNTUNED, row -> row.getString(1))) {
              Statements.update(em, "alter table " + table + AUTOVACUUM);
            }
            for (String table : Statements.query(em, SHRINKING, row -> row.getString(1))) {
              Statements.update(em, "alter table " + table + " set (vacuum_truncate = false)");
            }
            for (String column : Statements.query(em, COMPRESSING, row -> row.getString(1))) {
              Statements.update(em, "alter table " + column + " set storage external");
            }
          });
    } catch (RuntimeException e) {
      health.warn(
          "autovacuum", "autovacuum keeps its defaults until the next start: " + e.getMessage());
    }
  }

  /**
   * Throws an {@link IllegalStateException} with the cause if a node must not start on it.
   *
   * @param forced whether writes must survive a power cut
   */
  public void check(DatabaseHealth health, boolean forced) {
    if (forced && !fsync) {
      throw new IllegalStateException(
          ("The server of the database %s has fsync off, so a power cut would lose acknowledged"
                  + " writes. Turn fsync on, or accept that with parley.db.sync=false")
              .formatted(name));
    }
    if (readOnly) {
      throw new IllegalStateException(
          "The database %s is read-only: %s"
              .formatted(
                  name,
                  standby
                      ? "its server is a standby. Promote it, or point parley.db.url at the primary"
                      : "default_transaction_read_only is on for the server, database or role"));
    }
    if (encoding.equals("UTF8")) {
      return;
    }
    if (fresh) {
      throw new IllegalStateException(
          "The encoding of the database %s: got %s, want UTF8. Create it with %s"
              .formatted(name, encoding, AS_UTF8));
    }
    health.warn(
        "encoding",
        ("the encoding of %s is %s, not UTF8, so commits with names outside ASCII can fail. To"
                + " convert it, stop the node, run pg_dump -Fc -E UTF8, create a database with %s,"
                + " pg_restore into that, and point parley.db.url at it")
            .formatted(name, encoding, AS_UTF8));
  }
}
