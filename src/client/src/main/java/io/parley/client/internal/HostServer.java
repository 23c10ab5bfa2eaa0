package io.parley.client.internal;

import java.lang.System.Logger.Level;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The application server in this JVM, which may also run the client's node.
 *
 * <p>WildFly serves HTTP only after all applications have started, and Payara starts them one after
 * another. At a stop, WildFly refuses requests before it tells any application, and Payara may stop
 * the node first. So the callbacks of Jakarta EE come too late for a last checkpoint, and each
 * server has to be asked in its own way. Elsewhere, or if a release of the server has changed,
 * nothing is known and nothing is called.
 */
public abstract class HostServer {
  private static final System.Logger LOG = System.getLogger(HostServer.class.getName());

  private static final String BOOT_HINT =
      ". This server is still booting, and a node on it may respond only after all applications have"
          + " started. Move the call from startup code, such as a @Startup bean, to an observer of"
          + " the CDI event ParleyReady";

  /**
   * How long retries stay quiet after the server was last seen booting. Requests from the boot may
   * time out only after it, and a node first has to join its cluster.
   */
  private static final Duration GRACE = Duration.ofSeconds(15);

  private static volatile long quietUntil = System.nanoTime();

  HostServer() {}

  abstract boolean booting() throws Exception;

  /** Closing the result removes the listener. */
  abstract AutoCloseable addStopListener(Runnable listener) throws Exception;

  private static @Nullable HostServer current() {
    if (System.getProperty("jboss.server.base.dir") != null) {
      return new WildFlyHost();
    }
    return System.getProperty("com.sun.aas.instanceRoot") == null ? null : new PayaraHost();
  }

  /** Whether this JVM is an application server. */
  public static boolean isPresent() {
    return current() != null;
  }

  /** Whether the server is still starting its applications. */
  private static boolean isBooting() {
    try {
      HostServer server = current();
      boolean booting = server != null && server.booting();
      if (booting) {
        quietUntil = System.nanoTime() + GRACE.toNanos();
      }
      return booting;
    } catch (Exception | LinkageError e) {
      LOG.log(Level.DEBUG, "The server's state is unknown", e);
      return false;
    }
  }

  /** Whether a retry deserves a warning. Around the boot, a missing node is to be expected. */
  public static boolean expectsNode() {
    return current() == null || (!isBooting() && System.nanoTime() - quietUntil >= 0);
  }

  /** The level at which to log a retry. */
  public static Level retryLevel() {
    return expectsNode() ? Level.WARNING : Level.DEBUG;
  }

  /** An addition to the message of a call that no node has responded to; empty after the boot. */
  public static String bootHint() {
    return isBooting() ? BOOT_HINT : "";
  }

  /**
   * Closes a resource when the server begins to stop, while it still serves HTTP. The server waits
   * for that, and may close it more than once.
   *
   * @return cancels this; until then the server retains the application's classes
   */
  public static Runnable closeBeforeStop(AutoCloseable resource) {
    // The first retry may come only after the boot, so the grace period has to begin here.
    var _ = isBooting();
    try {
      HostServer server = current();
      if (server != null) {
        AutoCloseable registration = server.addStopListener(() -> close(resource, Level.WARNING));
        return () -> close(registration, Level.DEBUG);
      }
    } catch (Exception | LinkageError e) {
      LOG.log(Level.DEBUG, "The server will not announce its stop", e);
    }
    return () -> {};
  }

  /** A failure must not reach the server, which would abandon its shutdown. */
  private static void close(AutoCloseable resource, Level level) {
    try {
      resource.close();
    } catch (Exception | LinkageError e) {
      LOG.log(level, "A part of Parley's client did not stop cleanly", e);
    }
  }
}
