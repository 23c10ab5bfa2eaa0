package io.parley.persistence.transaction;

import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.sql.DataSource;

/**
 * Keeps a second node out of a PostgreSQL database. The holder renews a row every second. The lease
 * is free once the session that renewed it has ended, or after {@link #EXPIRY} without a renewal.
 *
 * <p>An advisory lock would outlive a crashed machine until TCP times out, and would need a
 * connection outside the server's pool. A holder that was frozen may try to commit before it sees
 * that the lease is gone; the {@link CommitCounter} keeps that from overwriting anything.
 * Thread-safe.
 */
public final class PostgresLease {
  /** Longer than a node normally takes from opening its database to its first renewal. */
  static final Duration EXPIRY = Duration.ofSeconds(30);

  private static final Duration POLL = Duration.ofMillis(100);
  private static final String SUBJECT = "lease";

  /**
   * Writes the row if there is none, if this node holds it, or if it still has the content that was
   * found abandoned. The content is "holder,renewal,process id,start of the session". The renewal's
   * number makes it change each time, which shows others that the holder is alive.
   */
  private static final String TAKE =
      "insert into parley_setting (name, content)"
          + " select ?, concat_ws(',', ?::text, pid, extract(epoch from backend_start))"
          + " from pg_stat_get_activity(pg_backend_pid())"
          + " on conflict (name) do update set content = excluded.content"
          + " where split_part(parley_setting.content, ',', 1) = ? or parley_setting.content = ?";

  /**
   * Reads the row, whether the session that wrote it still exists, and a description of that
   * session. The start time tells it from a later session with the same process id. PostgreSQL
   * hides the start time and address of another role's session, so the process id must then do.
   */
  private static final String HOLDER =
      "select s.content, a.pid is not null,"
          + " concat_ws(', ', 'session ' || a.pid, a.application_name, host(a.client_addr))"
          + " from parley_setting s left join pg_stat_activity a"
          + " on a.datname = current_database() and a.pid::text = split_part(s.content, ',', 3)"
          + " and (a.backend_start is null or split_part(s.content, ',', 4)"
          + " in ('', extract(epoch from a.backend_start)::text)) where s.name = ?";

  private static final String RELEASE =
      "delete from parley_setting where name = ? and split_part(content, ',', 1) = ?";

  private final DataSource source;
  private final DatabaseHealth health;
  private final LongSupplier nanos;
  private final String id = UUID.randomUUID().toString();
  private long renewals;
  private boolean released;
  private volatile boolean held;

  /** Another holder's row as last seen, and since when it has not changed. */
  private String seen = "";

  private long seenSince;
  private volatile String holder = "unknown";

  /**
   * Creates a lease that is not held yet.
   *
   * @param nanos a clock that only goes forward
   */
  public PostgresLease(DataSource source, DatabaseHealth health, LongSupplier nanos) {
    this.source = source;
    this.health = health;
    this.nanos = nanos;
  }

  /**
   * Takes the lease. If another node holds it, this waits to see whether that node is alive. A row
   * that changes shows that it is. A row that stays the same is taken over once its session has
   * ended, or after {@link #EXPIRY}.
   *
   * @throws IllegalStateException if another node renews it meanwhile
   */
  public synchronized void acquire() {
    tryTake();
    String first = seen;
    while (!held) {
      if (!seen.equals(first) || Thread.currentThread().isInterrupted()) {
        throw new IllegalStateException("The database cannot be opened: " + inUse());
      }
      LockSupport.parkNanos(POLL.toNanos());
      tryTake();
    }
  }

  /** Call it every second. The node is not ready while another one has the lease. */
  public synchronized void renew() {
    if (released) {
      return;
    }
    tryTake();
    if (held) {
      health.solved(SUBJECT);
    } else if (!health.hasProblem(SUBJECT)) {
      health.problem(SUBJECT, inUse());
    }
  }

  /** Transactions that fail while another node has the lease. */
  public Transactions guard(Transactions transactions) {
    return new Transactions() {
      @Override
      public void run(Consumer<EntityManager> work) {
        requireHeld();
        transactions.run(work);
      }

      @Override
      public void run(Duration timeout, Consumer<EntityManager> work) {
        requireHeld();
        transactions.run(timeout, work);
      }
    };
  }

  private void requireHeld() {
    if (!held) {
      throw new StoreException("The database cannot be written: " + inUse(), null);
    }
  }

  /**
   * Frees the lease. Otherwise a redeployed node would have to wait for it to expire, because the
   * pool's sessions stay.
   */
  public synchronized void release() {
    released = true;
    if (held) {
      try (Connection connection = source.getConnection()) {
        Statements.update(connection, RELEASE, SettingRow.LEASE, id);
      } catch (SQLException e) {
        throw new StoreException("The database's lease cannot be freed: " + e.getMessage(), e);
      }
    }
  }

  private String inUse() {
    return "another node is using it (" + holder + "). Give each node its own parley.db.url";
  }

  private void tryTake() {
    try (Connection connection = source.getConnection()) {
      // No row has an empty content, so the first attempt takes only a free or own lease.
      held = take(connection, "") || (isAbandoned(connection) && take(connection, seen));
    } catch (SQLException e) {
      throw new StoreException("The database's lease cannot be written: " + e.getMessage(), e);
    }
  }

  private boolean take(Connection connection, String abandoned) throws SQLException {
    renewals++;
    return Statements.update(connection, TAKE, SettingRow.LEASE, id + "," + renewals, id, abandoned)
        == 1;
  }

  private boolean isAbandoned(Connection connection) throws SQLException {
    try (PreparedStatement query = connection.prepareStatement(HOLDER)) {
      query.setString(1, SettingRow.LEASE);
      try (ResultSet row = query.executeQuery()) {
        if (!row.next()) {
          return true;
        }
        long now = nanos.getAsLong();
        if (!row.getString(1).equals(seen)) {
          seen = row.getString(1);
          seenSince = now;
        }
        holder = row.getString(3);
        return !row.getBoolean(2) || now - seenSince >= EXPIRY.toNanos();
      }
    }
  }
}
