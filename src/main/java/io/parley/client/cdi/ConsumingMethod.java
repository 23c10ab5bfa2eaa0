package io.parley.client.cdi;

import io.parley.client.CursorExpiredException;
import io.parley.client.CursorStore;
import io.parley.client.DatabaseCursors;
import io.parley.client.Entry;
import io.parley.client.LogConsumer;
import io.parley.client.Parley;
import io.parley.client.ParleyException;
import io.parley.client.internal.HostServer;
import jakarta.transaction.UserTransaction;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** A bean's method that consumes the log, in a thread of its own until it is closed. */
final class ConsumingMethod implements Runnable, AutoCloseable {
  private static final System.Logger LOG = System.getLogger(LogConsumer.class.getName());
  private static final long LONGEST_PAUSE_SECONDS = 60;

  private final BeanCalls bean;
  private final Method method;
  private final LogConsumer consumer;
  private final CountDownLatch closed = new CountDownLatch(1);
  private boolean needsEnd;

  /**
   * @throws NamingException if the server offers no transactions
   */
  ConsumingMethod(BeanCalls bean, Method method, Parley parley) throws NamingException {
    this(bean, method, parley, cursors(method));
  }

  ConsumingMethod(BeanCalls bean, Method method, Parley parley, CursorStore cursors) {
    this.bean = bean;
    this.method = method;
    method.setAccessible(true); // Its class may be the application's own.
    needsEnd = method.isAnnotationPresent(FromNow.class);
    consumer =
        parley
            .streams(method.getAnnotation(Consumes.class).streams())
            .consumer(cursors, this::handle);
    if (method.isAnnotationPresent(IncludeAbsent.class)) {
      consumer.includeAbsent();
    }
    if (method.isAnnotationPresent(ContinueAtCut.class)) {
      consumer.continueAtCut();
    }
  }

  @SuppressWarnings("BanJNDI") // The names are the server's, and the application's own.
  private static CursorStore cursors(Method method) throws NamingException {
    Consumes how = method.getAnnotation(Consumes.class);
    DataSource database;
    try {
      database = InitialContext.doLookup(how.dataSource());
    } catch (NamingException e) {
      throw new IllegalStateException(
          "%s: the server has no data source %s; name one in @Consumes(dataSource = ...)"
              .formatted(method, how.dataSource()),
          e);
    }
    UserTransaction transaction = InitialContext.doLookup("java:comp/UserTransaction");
    return new DatabaseCursors(how.group(), database, transaction);
  }

  private void handle(List<Entry> entries) {
    try {
      bean.call(method, entries);
    } catch (Exception | Error e) {
      throw e instanceof RuntimeException unchecked
          ? unchecked
          : new IllegalStateException(method + " failed", e);
    }
  }

  /**
   * Runs the consumer and restarts it from its cursor after a failure. The consumer logs the cause.
   */
  @Override
  public void run() {
    try {
      long pause = 1;
      for (long begin = System.nanoTime(); !isDone(); begin = System.nanoTime()) {
        if (System.nanoTime() - begin > TimeUnit.SECONDS.toNanos(LONGEST_PAUSE_SECONDS)) {
          pause = 1;
        }
        if (closed.await(pause, TimeUnit.SECONDS)) {
          return;
        }
        pause = Math.min(2 * pause, LONGEST_PAUSE_SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isDone() {
    if (needsEnd) {
      // Not at deployment, which must succeed while the nodes are down.
      try {
        consumer.fromNow();
        needsEnd = false;
      } catch (ParleyException e) {
        LOG.log(HostServer.retryLevel(e), "{0} cannot start yet: {1}", method, e.getMessage());
        return false;
      }
    }
    try {
      consumer.run();
      return true;
    } catch (CursorExpiredException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          "{0} has stopped, because retention has cut entries that it had not read. Add @ContinueAtCut to go on without them",
          method);
      return true;
    } catch (RuntimeException e) {
      return false;
    }
  }

  @Override
  public void close() {
    closed.countDown();
    consumer.close();
  }
}
