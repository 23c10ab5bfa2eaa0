package io.parley.hazelcast.tls;

import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.server.ServerConnection;
import io.parley.identity.MemberIdentity;
import io.parley.limit.FairShares;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/**
 * Tracks one member's connections. It limits the number and age of unauthenticated connections. For
 * each authenticated ("proved") connection it knows the node, and it closes the connection when the
 * node's certificate is no longer trusted. Thread-safe.
 */
public final class Connections implements AutoCloseable, TlsSession.Observer {
  private static final Logger LOG = System.getLogger(Connections.class.getName());

  /**
   * The limit on unauthenticated incoming connections. Beyond it, the host with the most loses its
   * oldest.
   */
  static final int MAX_WITHOUT_PROOF = 64;

  /** The handshake timeout. Long enough for a server that has just started. */
  static final Duration HANDSHAKE = Duration.ofSeconds(10);

  /** How soon a secret or a certificate that was changed is noticed. */
  private static final Duration REFRESH = Duration.ofSeconds(2);

  /** The number of refreshes between checks for expired peer certificates. */
  private static final int REFRESHES_PER_EXPIRY_CHECK = 15;

  /** The fastest first, given hardware support. Both AES and ChaCha20 are as strong as P-256. */
  private static final String[] CIPHERS = {
    "TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256"
  };

  /**
   * The connection limit per node, with room for closing connections. Beyond it, the second oldest
   * is closed. The oldest may belong to a node whose id another uses by mistake.
   */
  public static final int MAX_OF_NODE = 8;

  private final MemberIdentity identity;
  private final Duration handshake;
  private final ConnectionLog log = new ConnectionLog();
  private final ScheduledThreadPoolExecutor thread;

  /**
   * The sessions that are not proved yet, the oldest first, with their timeout tasks. A task keeps
   * its session's buffers in memory, so it is cancelled when the connection closes.
   */
  private final Map<TlsSession, Future<?>> unproved = new LinkedHashMap<>();

  /** The proved sessions of each node, the oldest first. */
  private final Map<String, Set<TlsSession>> proved = new HashMap<>();

  /** Derived from {@link #proved}. It is replaced whole, so reads need no lock. */
  private volatile Map<String, List<Inbound>> inbound = Map.of();

  private long refused;
  private long changes;

  /** Used only by this class's own thread. */
  private long refreshes;

  private boolean watching;

  /** Starts nothing yet. {@link #close} stops everything started later. */
  public Connections(MemberIdentity identity) {
    this(identity, HANDSHAKE);
  }

  Connections(MemberIdentity identity, Duration handshake) {
    this.identity = identity;
    this.handshake = handshake;
    thread =
        new ScheduledThreadPoolExecutor(
            1,
            task -> {
              Thread created = new Thread(task, "parley-tls");
              created.setDaemon(true);
              return created;
            });
    thread.setRemoveOnCancelPolicy(true);
    thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  /** Starts limiting log output and polling for a changed secret or certificate. */
  public synchronized void watch() {
    if (watching) {
      return;
    }
    watching = true;
    log.begin();
    var _ =
        thread.scheduleWithFixedDelay(
            this::refresh, REFRESH.toMillis(), REFRESH.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Creates the session for a new connection. */
  TlsSession admit(Channel channel) throws IOException {
    SSLEngine engine = identity.context().createSSLEngine();
    engine.setUseClientMode(channel.isClientMode());
    SSLParameters parameters = engine.getSSLParameters();
    parameters.setProtocols(new String[] {"TLSv1.3"});
    parameters.setCipherSuites(CIPHERS);
    parameters.setNeedClientAuth(true);
    engine.setSSLParameters(parameters);

    TlsSession session = new TlsSession(channel, engine, thread, this);
    TlsSession oldest = null;
    synchronized (this) {
      // Only incoming connections count. At the limit an old one is closed, because refusing the
      // new one would let a flood keep real members out.
      List<TlsSession> strangers =
          unproved.keySet().stream().filter(one -> !one.channel().isClientMode()).toList();
      if (strangers.size() >= MAX_WITHOUT_PROOF) {
        oldest = FairShares.excess(strangers, Connections::host, strangers.size() - 1).get(0);
      }
      unproved.put(
          session,
          thread.schedule(() -> expire(session), handshake.toMillis(), TimeUnit.MILLISECONDS));
    }
    channel.addCloseListener(closed -> forget(session));
    if (oldest != null) {
      refuse(
          oldest,
          "more than " + MAX_WITHOUT_PROOF + " connections have not finished the TLS handshake");
    }
    return session;
  }

  private static Object host(TlsSession session) {
    return session.channel().remoteSocketAddress() instanceof InetSocketAddress address
        ? address.getAddress()
        : session;
  }

  @Override
  public void proved(TlsSession session) {
    String node = Objects.requireNonNull(session.node());
    synchronized (this) {
      // The connection was closed meanwhile.
      if (!cancelTimeout(session)) {
        return;
      }
      Set<TlsSession> ofNode = proved.computeIfAbsent(node, n -> new LinkedHashSet<>());
      ofNode.add(session);
      if (ofNode.size() > MAX_OF_NODE) {
        TlsSession second = ofNode.stream().skip(1).findFirst().orElseThrow();
        ofNode.remove(second);
        String why = node + " has more than " + MAX_OF_NODE + " connections";
        // It is closed on another thread, because an observer must not block.
        after(Duration.ZERO, () -> refuse(second, why));
      }
      publish(node);
    }
    // The secret may have changed since this handshake began.
    after(Duration.ZERO, () -> requireTrust(session));
    LOG.log(Level.DEBUG, "{0} is {1}", session.channel(), node);
  }

  /** Cancels the handshake timeout. Returns whether the session was still unauthenticated. */
  private boolean cancelTimeout(TlsSession session) {
    Future<?> end = unproved.remove(session);
    if (end != null) {
      end.cancel(false);
    }
    return end != null;
  }

  private synchronized void forget(TlsSession session) {
    if (cancelTimeout(session) && !session.channel().isClientMode()) {
      refused++;
    }
    String node = session.node();
    if (node != null && proved.containsKey(node) && proved.get(node).remove(session)) {
      publish(node);
    }
  }

  private void expire(TlsSession session) {
    synchronized (this) {
      if (!unproved.containsKey(session)) {
        return;
      }
    }
    refuse(session, "the TLS handshake did not finish within " + handshake.toSeconds() + " s");
  }

  private void refresh() {
    boolean changed = identity.refresh();
    refreshes++;
    if (!changed && refreshes % REFRESHES_PER_EXPIRY_CHECK != 0) {
      return;
    }
    List<TlsSession> held;
    synchronized (this) {
      changes += changed ? 1 : 0;
      held = proved.values().stream().flatMap(Set::stream).toList();
    }
    held.forEach(this::requireTrust);
  }

  private void requireTrust(TlsSession session) {
    if (!identity.trusts(session.chain())) {
      refuse(
          session,
          "the certificate of "
              + session.node()
              + " is no longer accepted. It may have expired, or the cluster secret or authority may have changed");
    }
  }

  /** Closes Hazelcast's connection, which holds more resources than the channel. */
  private static void refuse(TlsSession session, String why) {
    if (session.channel().attributeMap().get(ServerConnection.class)
        instanceof ServerConnection connection) {
      connection.close(why, null);
    }
  }

  /** How often this node's credentials changed. */
  public synchronized long changes() {
    return changes;
  }

  /** How many incoming connections ended without authenticating. */
  public synchronized long refused() {
    return refused;
  }

  /** All connections of the other node, because it may send by any of them. */
  public List<Inbound> from(String node) {
    return inbound.getOrDefault(node, List.of());
  }

  private void publish(String node) {
    Set<TlsSession> now = proved.getOrDefault(node, Set.of());
    Map<String, List<Inbound>> changed = new HashMap<>(inbound);
    if (now.isEmpty()) {
      proved.remove(node);
      changed.remove(node);
    } else {
      changed.put(node, now.stream().map(TlsSession::inbound).toList());
    }
    inbound = changed;
  }

  /** Runs a short task after a while, unless this is closed before. */
  public void after(Duration delay, Runnable task) {
    try {
      var _ = thread.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException e) {
      LOG.log(Level.DEBUG, "Is closed", e);
    }
  }

  /** Stops the thread. The member closes the connections. */
  @Override
  public void close() {
    thread.shutdownNow();
    log.end();
  }
}
