package io.parley.client;

import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.database.ApplicationTable;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.outbox.OrderedSender;
import io.parley.client.internal.outbox.OrderedWrite;
import io.parley.client.internal.outbox.OutboxProblems;
import io.parley.client.internal.outbox.OutboxRow;
import io.parley.client.internal.outbox.OutboxSender;
import io.parley.client.internal.outbox.OutboxTable;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;

/**
 * Makes appends, batches and corrections part of an application's transaction. Each stays in a
 * table of the application's database until a node has taken it, and takes effect once, even if
 * processes are killed. It creates the table {@code parley_outbox} if that is missing.
 *
 * <p>The writes of one transaction, and of transactions that follow each other, take effect in
 * order. The exception is an {@link EventLog#outbox} that only appends, whose order is approximate.
 *
 * <p>Any thread may write. One thread calls {@link #run}, and {@link #close} stops it; an injected
 * outbox needs neither. Each server of the application may run its own outbox on the same table. A
 * running outbox sends the rows of all streams.
 *
 * @since 1.0.0
 */
public final class Outbox implements Runnable, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

  private static final long PAUSE_MILLIS = 100;
  private static final int MAX_REFUSALS = 10;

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
  private final OutboxProblems problems = new OutboxProblems();

  /**
   * Whether appends go through the {@link OrderedSender}. Until the first batch or correction sets
   * it, they are sent many at a time, in approximate order.
   */
  private volatile boolean ordered;

  private volatile boolean strict;
  private volatile boolean hasTable;

  Outbox(DataSource database, Nodes nodes, String stream, boolean ordered) {
    this.ordered = ordered;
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
    connected(connection -> append(connection, value, codec, options));
  }

  /**
   * As {@link #append(Object, Codec, AppendOptions)}, to this stream.
   *
   * @since 1.1.0
   */
  public <T> void append(TypedStream<T> stream, T value, AppendOptions options) {
    add(new AtomicBatch(stream.log().nodes).append(stream, value, options));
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
    Append append =
        options
            .requireOnlyAttributes("an outbox")
            .append(stream, codec.mediaType(), codec.encode(value));
    if (ordered) {
      insert(
          connection,
          OrderedWrite.batch(nodes.level(), List.of(append.identified(Append.newId()))));
    } else {
      insert(connection, OutboxRow.of(append));
    }
  }

  /**
   * As {@link #add(Connection, AtomicBatch)}, in the calling thread's transaction.
   *
   * @since 1.1.0
   */
  public void add(AtomicBatch batch) {
    connected(connection -> add(connection, batch));
  }

  /**
   * Commits a batch only if this connection's transaction commits. Do not also call its {@link
   * AtomicBatch#commit}. If a node refuses it, as for a failed condition, it is among the {@link
   * #problems}.
   *
   * @throws IllegalArgumentException if the batch has a {@link Floor}
   * @since 1.1.0
   */
  public void add(Connection connection, AtomicBatch batch) {
    OrderedWrite write = batch.forOutbox();
    if (!write.body().isEmpty()) {
      insert(connection, write);
    }
  }

  /**
   * As {@link LoggedEvent#replace}, if the calling thread's transaction commits. The event may
   * still be in the outbox.
   *
   * @since 1.1.0
   */
  public <T> void replace(LoggedEvent event, T value, Codec<? super T> codec, String reason) {
    connected(connection -> replace(connection, event, value, codec, reason));
  }

  /**
   * As {@link #replace(LoggedEvent, Object, Codec, String)}, in this connection's transaction.
   *
   * @since 1.1.0
   */
  public <T> void replace(
      Connection connection, LoggedEvent event, T value, Codec<? super T> codec, String reason) {
    insert(connection, event.forOutbox(event.replacing(value, codec, reason)));
  }

  /**
   * As {@link LoggedEvent#markVoid}, if the calling thread's transaction commits. The event may
   * still be in the outbox.
   *
   * @since 1.1.0
   */
  public void markVoid(LoggedEvent event, String reason) {
    connected(connection -> markVoid(connection, event, reason));
  }

  /**
   * As {@link #markVoid(LoggedEvent, String)}, in this connection's transaction.
   *
   * @since 1.1.0
   */
  public void markVoid(Connection connection, LoggedEvent event, String reason) {
    insert(connection, event.forOutbox(event.voiding(reason)));
  }

  /**
   * Says why rows of the table were refused, and what has held up its waiting rows in the last
   * minute. Empty if all is well.
   *
   * @since 1.1.0
   */
  public List<String> problems() {
    try {
      return Stream.concat(
              table.refusals(MAX_REFUSALS).stream().map(reason -> "A row is refused: " + reason),
              table.nodes().isEmpty() ? Stream.empty() : problems.recent().stream())
          .toList();
    } catch (SQLException e) {
      return List.of("The table cannot be read: " + e.getMessage());
    }
  }

  private void connected(Consumer<Connection> write) {
    try (Connection connection = table.database().getConnection()) {
      write.accept(connection);
    } catch (SQLException e) {
      throw failure(e);
    }
  }

  private void insert(Connection connection, OrderedWrite write) {
    ordered = true;
    insert(connection, write.toRow());
  }

  private void insert(Connection connection, OutboxRow row) {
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
   * Sends committed rows. Runs until the outbox or its {@link Parley} is closed, or the thread is
   * interrupted. Do not call it within a transaction. While a node is down, its rows go to the next
   * node, except those that it may have taken without an identity. A row that is too large for the
   * nodes stays, with the reason in {@code refused}.
   */
  @Override
  public void run() {
    OutboxSender sender = new OutboxSender(table, nodes, problems);
    try {
      // The loop pauses only after a step that found no work.
      while (step(sender) || !isClosedWithin(PAUSE_MILLIS)) {
        if (closed.getCount() == 0 || nodes.isClosed() || Thread.currentThread().isInterrupted()) {
          break;
        }
      }
      // Record the outstanding responses, so that the next run need not send those rows again.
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
  private boolean step(OutboxSender sender) throws InterruptedException {
    try {
      prepareTable();
      return sender.step();
    } catch (SQLException | IllegalArgumentException | IllegalStateException e) {
      problems.report(String.valueOf(e.getMessage()));
      return false;
    }
  }

  /**
   * Records the responses so far, and returns whether to stop waiting. If the database fails, the
   * rows stay claimed, and the next run repeats them.
   */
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

  /**
   * Stops sending and returns at once. {@link #run} ends when all answers are in, or after 5 s. It
   * waits for an ordered write up to the client's timeout.
   */
  @Override
  public void close() {
    closed.countDown();
  }
}
