package io.parley.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;

/**
 * Makes appends part of an application's transaction. Each append stays in a table of the
 * application's database until a node has taken it. It reaches each consumer once, even if
 * processes are killed. It creates the table {@code parley_outbox} if that is missing.
 *
 * <p>Any thread may call {@link #append}. One thread calls {@link #run}, and {@link #close} stops
 * it. Each server of the application may run its own outbox on the same table. A running outbox
 * sends the rows of all streams.
 */
public final class Outbox implements Runnable, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

  private static final long PAUSE_MILLIS = 100;

  /** How long to wait for outstanding answers after closing. */
  private static final Duration LAST_ANSWERS = Duration.ofSeconds(5);

  private static final String AUTO_COMMIT =
      "parley_outbox: the connection is in auto-commit mode, so a rollback cannot undo the append;"
          + " pass the transaction's connection to append, or use a data source that joins it";

  private final OutboxTable table;
  private final Nodes nodes;
  private final String stream;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final AtomicBoolean warned = new AtomicBoolean();
  private volatile boolean strict;
  private volatile boolean hasTable;

  Outbox(DataSource database, Nodes nodes, String stream) {
    this.table = new OutboxTable(database);
    this.nodes = nodes;
    this.stream = stream;
    try {
      prepareTable();
    } catch (SQLException e) {
      // The database may be down. The sender tries again.
      LOG.log(System.Logger.Level.WARNING, "parley_outbox: " + e.getMessage());
    }
  }

  private void prepareTable() throws SQLException {
    if (!hasTable) {
      ApplicationTable.OUTBOX.createIfMissing(table.database());
      hasTable = true;
    }
  }

  /**
   * Makes this outbox refuse appends on a connection in auto-commit mode, and returns it. Otherwise
   * such an append is published whatever becomes of the caller's work, and the first logs a
   * warning.
   */
  public Outbox strict() {
    strict = true;
    return this;
  }

  /**
   * As {@link #append(Connection, Object, Codec)}, on a connection of the outbox's data source.
   * That must join the calling thread's transaction, as a JTA data source does.
   */
  public <T> void append(T value, Codec<? super T> codec) {
    append(value, codec, AppendOptions.DEFAULT);
  }

  /** As {@link #append(Object, Codec)}, with a key or an identity. Other options are refused. */
  public <T> void append(T value, Codec<? super T> codec, AppendOptions options) {
    try (Connection connection = table.database().getConnection()) {
      append(connection, value, codec, options);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  /**
   * Appends a value only if this connection's transaction commits. The connection stays open.
   *
   * @throws IllegalStateException if the database does not take it, or if the outbox is {@link
   *     #strict} and the connection is in auto-commit mode
   */
  public <T> void append(Connection connection, T value, Codec<? super T> codec) {
    append(connection, value, codec, AppendOptions.DEFAULT);
  }

  /**
   * As {@link #append(Connection, Object, Codec)}, with a key or an identity. Other options are
   * refused.
   */
  public <T> void append(
      Connection connection, T value, Codec<? super T> codec, AppendOptions options) {
    OutboxRow row =
        OutboxRow.of(Append.of(stream, value, codec, options.requireOnlyAttributes("an outbox")));
    try {
      OutboxTable.add(connection, row, this::onAutoCommit);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private void onAutoCommit() {
    if (strict) {
      throw new IllegalStateException(AUTO_COMMIT);
    }
    if (!warned.getAndSet(true)) {
      LOG.log(System.Logger.Level.WARNING, AUTO_COMMIT);
    }
  }

  private static IllegalStateException failure(SQLException cause) {
    return new IllegalStateException("parley_outbox: " + cause.getMessage(), cause);
  }

  /**
   * Sends committed rows, roughly in write order. Runs until the outbox or its {@link Parley} is
   * closed, or the thread is interrupted. Do not call it within a transaction. While a node is
   * down, its rows go to the next node, except those that it may have taken without an identity. A
   * row that is too large for the nodes stays, with the reason in {@code refused}.
   */
  @Override
  public void run() {
    OutboxSender sender = new OutboxSender(table, nodes);
    try {
      while (step(sender) || !isClosedWithin(PAUSE_MILLIS)) {
        if (closed.getCount() == 0 || nodes.isClosed() || Thread.currentThread().isInterrupted()) {
          break;
        }
      }
      long end = System.nanoTime() + LAST_ANSWERS.toNanos();
      while (!settled(sender)
          && !Thread.currentThread().isInterrupted()
          && System.nanoTime() - end < 0) {
        TimeUnit.MILLISECONDS.sleep(10);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      sender.close();
    }
  }

  /** Runs one step. A database outage does not stop the outbox. */
  private boolean step(OutboxSender sender) {
    try {
      prepareTable();
      return sender.step();
    } catch (SQLException | IllegalArgumentException e) {
      LOG.log(System.Logger.Level.WARNING, "parley_outbox: " + e.getMessage());
      return false;
    }
  }

  private static boolean settled(OutboxSender sender) {
    try {
      sender.settle();
      return sender.isDone();
    } catch (SQLException e) {
      return true;
    }
  }

  private boolean isClosedWithin(long millis) throws InterruptedException {
    return closed.await(millis, TimeUnit.MILLISECONDS);
  }

  /** Stops sending and returns at once. {@link #run} ends when all answers are in, or after 5 s. */
  @Override
  public void close() {
    closed.countDown();
  }
}
