package io.parley.hazelcast.tls;

import com.hazelcast.internal.server.tcp.TcpServerConnection;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.logging.Filter;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Rate-limits logging of closed connections, because an attacker can cause any number of them. A
 * failed handshake gets one line. Thread-safe.
 */
final class ConnectionLog implements Filter {
  private static final int MAX_A_MINUTE = 20;

  private static final Logger OF_CONNECTIONS =
      MemberLoggers.of(TcpServerConnection.class.getName());

  private final LongSupplier nanos;

  /** When the current minute began, by {@link #nanos}. */
  private long minuteStart;

  private int logged;
  private long suppressedLines;

  ConnectionLog() {
    this(System::nanoTime);
  }

  ConnectionLog(LongSupplier nanos) {
    this.nanos = nanos;
    minuteStart = nanos.getAsLong();
  }

  void begin() {
    OF_CONNECTIONS.setFilter(this);
  }

  /** Removes the filter, or the server's logger would keep the application in memory. */
  void end() {
    if (OF_CONNECTIONS.getFilter() == this) {
      OF_CONNECTIONS.setFilter(null);
    }
  }

  @Override
  public synchronized boolean isLoggable(LogRecord line) {
    long now = nanos.getAsLong();
    if (now - minuteStart > Duration.ofMinutes(1).toNanos()) {
      minuteStart = now;
      logged = 0;
    }
    // A refused certificate may use one line beyond the limit. A node with the wrong secret keeps
    // reconnecting, and the lines about that must not crowd out the one that names the cause.
    boolean untrusted =
        line.getThrown() != null && line.getThrown().getCause() instanceof CertificateException;
    if (logged >= MAX_A_MINUTE + (untrusted ? 1 : 0)) {
      suppressedLines++;
      return false;
    }
    logged++;
    if (line.getThrown() != null) {
      line.setMessage(line.getMessage() + ": " + explain(line.getThrown()));
      line.setThrown(null);
    }
    if (suppressedLines > 0) {
      line.setMessage(
          line.getMessage() + " (" + suppressedLines + " lines like this were left out before)");
      suppressedLines = 0;
    }
    return true;
  }

  /** The JDK speaks of certificate paths, but most operators have only set a secret. */
  private static String explain(Throwable failure) {

    if (failure.getCause() instanceof CertificateException refusal) {
      return "the other node has a different cluster secret, or one of the two has none. Give all"
          + " nodes the same secret in parley.cluster.secret-file,"
          + " or certificates of one authority, and check their clocks (SSLHandshakeException: "
          + Objects.requireNonNullElse(refusal.getCause(), refusal).getMessage()
          + ")";
    }
    return failure.toString();
  }
}
