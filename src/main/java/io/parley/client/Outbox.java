package io.parley.client;

import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * Makes appends part of an application's transaction. Each append stays in a table of the
 * application's database until a node has taken it. It reaches the log once, even if processes are
 * killed. The application creates the table, using its database's type for large binary values:
 *
 * <pre>{@code
 * CREATE TABLE parley_outbox (
 *   id VARCHAR(36) PRIMARY KEY, written BIGINT NOT NULL, media_type VARCHAR(200) NOT NULL,
 *   payload BYTEA NOT NULL, node VARCHAR(500), refused VARCHAR(1000));
 * CREATE INDEX parley_outbox_node ON parley_outbox (node, written);
 * }</pre>
 *
 * <p>Any thread may call {@link #append}. One thread calls {@link #run}, and {@link #close} stops
 * it. Each server of the application may run its own outbox on the same table.
 */
public final class Outbox implements Runnable, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

  private static final long PAUSE_MILLIS = 100;

  /** How long to wait for outstanding answers after closing. */
  private static final Duration LAST_ANSWERS = Duration.ofSeconds(5);

  private final OutboxTable table;
  private final Nodes nodes;
  private final CountDownLatch closed = new CountDownLatch(1);

  Outbox(DataSource database, Nodes nodes) {
    this.table = new OutboxTable(database);
    this.nodes = nodes;
  }

  /**
   * Appends a value only if the calling thread's transaction commits. Without a transaction,
   * appends at once.
   *
   * @throws IllegalStateException if the database does not take it
   */
  public <T> void append(T value, Codec<? super T> codec) {
    try {
      table.add(UUID.randomUUID().toString(), codec.mediaType(), codec.encode(value));
    } catch (SQLException e) {
      throw new IllegalStateException("parley_outbox: " + e.getMessage(), e);
    }
  }

  /**
   * Sends committed rows, roughly in write order. Runs until the outbox or its {@link Parley} is
   * closed, or the thread is interrupted. Do not call it within a transaction. While a node is
   * down, rows that it may have taken wait for it, and the rest go to the next node. A row that is
   * too large for the nodes stays, with the reason in {@code refused}.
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
  private static boolean step(OutboxSender sender) {
    try {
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
