package io.parley.app.sink.service;

import io.parley.app.sink.EntryFormat;
import io.parley.app.sink.webhook.Poster;
import io.parley.node.config.Settings;
import io.parley.outbound.HttpCalls;
import java.io.IOException;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The threads and connections of a server's sinks. Thread-safe. */
public final class ServerSinkPorts implements SinkPorts {
  private static final System.Logger LOG = System.getLogger(ServerSinkPorts.class.getName());

  private static final int IDLE_SECONDS = 10;

  /** A request that takes longer is cut off, and repeated by the next sender. */
  private static final int STOP_SECONDS = 2;

  /**
   * A sink reads the log while it has a connection, which can start a transaction of the node. This
   * keeps Payara from enlisting the connection, however its pool is set up. WildFly ignores it.
   */
  private static final Map<String, String> NOT_ENLISTED =
      Map.of("com.sun.enterprise.connectors.jndisuffix", "__nontx");

  private final Targets targets;
  private final ThreadFactory factory;
  private final ThreadPoolExecutor threads;
  private @Nullable HttpCalls calls;

  public ServerSinkPorts(
      Settings settings, LongSupplier time, EntryFormat formats, ThreadFactory managed) {

    this.factory =
        work -> {
          Thread thread = managed.newThread(work);
          thread.setName("parley-sink");
          return thread;
        };
    this.threads =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            factory);
    this.targets =
        new Targets(settings, formats, () -> poster(settings), ServerSinkPorts::lookUp, time);
  }

  @Override
  public Targets targets() {
    return targets;
  }

  @Override
  public Executor threads() {
    return threads;
  }

  private synchronized Poster poster(Settings settings) {
    if (calls == null) {
      calls = new HttpCalls(factory, null, SinkSettings.proxy(settings));
    }
    return calls::post;
  }

  // Only names from the node's own settings get here, and JNDI needs a Hashtable.
  @SuppressWarnings({"BanJNDI", "JdkObsolete"})
  private static DataSource lookUp(String name) throws NamingException {
    if (new InitialContext(new Hashtable<>(NOT_ENLISTED)).lookup(name)
        instanceof DataSource source) {
      return source;
    }
    throw new NamingException(name + " is not a data source");
  }

  @Override
  public void close() {
    threads.shutdown();
    try {
      var _ = threads.awaitTermination(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    closeCalls();
  }

  private synchronized void closeCalls() {
    try {
      if (calls != null) {
        calls.close();
      }
    } catch (IOException | LinkageError e) {
      // Payara loads no class of the library any more.
      LOG.log(System.Logger.Level.DEBUG, "The connections of webhooks were not closed", e);
    }
  }
}
