package io.parley.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import io.parley.hazelcast.tls.Connections;
import io.parley.hazelcast.tls.TlsMember;
import io.parley.identity.MemberIdentity;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Starts this node's Hazelcast member, and checks that each other member's stated node id is the
 * one that it authenticated as in the TLS handshake.
 */
final class EmbeddedMember implements AutoCloseable {
  private static final Logger LOG = System.getLogger(EmbeddedMember.class.getName());

  /**
   * Room for a message's authentication and Hazelcast's framing. Also larger than Hazelcast's own
   * packets.
   */
  private static final int PACKET_OVERHEAD_BYTES = 1 << 20;

  /** How soon to check again on a member that has joined but is not connected yet. */
  private static final Duration RECHECK_DELAY = Duration.ofMillis(100);

  /** How long to wait for a port that is in use. */
  private static final Duration PORT_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration PORT_POLL_INTERVAL = Duration.ofMillis(100);

  private final HazelcastSettings settings;
  private final Duration join;
  private final Runnable forbidden;
  private final Runnable full;
  private final @Nullable Connections connections;
  private final MemberAddresses addresses;
  private volatile @Nullable TlsMember tls;

  /** The members with a false id at the last check, so that each is logged only once. */
  private Set<UUID> reportedImpostors = Set.of();

  private boolean recheckScheduled;

  /**
   * Prepares the member without starting it.
   *
   * @param identity null turns authentication off
   * @param join how long to wait for members that do not answer
   * @param forbidden called for each packet of a forbidden type; must not block
   * @param full called for each packet that is dropped because too much waits to be read
   */
  EmbeddedMember(
      HazelcastSettings settings,
      @Nullable MemberIdentity identity,
      Duration join,
      Runnable forbidden,
      Runnable full) {
    this.settings = settings;
    this.join = join;
    this.forbidden = forbidden;
    this.full = full;
    this.connections = identity == null ? null : new Connections(identity);
    this.addresses = new MemberAddresses(settings);
  }

  /** The authenticator for messages; null if authentication is off. */
  @Nullable MessageAuthenticator seals() {
    return connections == null
        ? null
        : new MessageAuthenticator(settings.nodeId(), connections::from);
  }

  /**
   * Starts a member, or replaces one that has ended. Returns once it has joined the others or runs
   * alone.
   *
   * @throws IllegalStateException if the port is taken, or the address is not this machine's
   */
  HazelcastInstance start() {
    if (connections != null) {
      connections.watch();
    }
    awaitPort();
    try {
      return StartupLog.quietly(() -> newInstance(config()));
    } catch (HazelcastException e) {
      throw new IllegalStateException(
          "parley.hazelcast.port: got "
              + settings.port()
              + " at "
              + settings.bindAddress()
              + " (parley.hazelcast.bind), want a free port and an address of this machine: "
              + e.getMessage(),
          e);
    } catch (IllegalStateException e) {
      // Hazelcast reports in this way that the member could not join in time.
      LOG.log(
          Level.WARNING,
          "None of {0} answered within {1} s, so this node starts alone, and joins them when they do."
              + " If they are running, check parley.hazelcast.members and the firewall",
          settings.members(),
          join.toSeconds());
      return alone();
    }
  }

  /** Waits for the port, which a just undeployed application may still hold. */
  private void awaitPort() {
    long end = System.nanoTime() + PORT_TIMEOUT.toNanos();
    while (!isPortFree() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(PORT_POLL_INTERVAL.toNanos());
    }
  }

  private boolean isPortFree() {
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true);
      probe.bind(new InetSocketAddress(settings.bindAddress(), settings.port()));
      return true;
    } catch (IOException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Starts alone, so that a frozen member cannot block this node. The clusters merge later. */
  private HazelcastInstance alone() {
    addresses.hide(true);
    try {
      return StartupLog.quietly(() -> newInstance(config()));
    } finally {
      addresses.hide(false);
    }
  }

  private HazelcastInstance newInstance(Config config) {
    if (connections == null) {
      return Hazelcast.newHazelcastInstance(config);
    }
    TlsMember started =
        TlsMember.start(
            config,
            connections,
            Set.of(MemberConfig.LIVE_TOPIC, MemberConfig.NODE_TOPIC + settings.nodeId()),
            settings.maxMessageBytes() + PACKET_OVERHEAD_BYTES,
            forbidden,
            full);
    tls = started;
    return started.instance();
  }

  private Config config() {
    String name = "parley-" + settings.nodeId() + "-" + settings.port();
    return MemberConfig.of(settings, name, addresses, join);
  }

  /** The members that are configured, without this one. */
  List<String> configuredOthers() {
    return addresses.others();
  }

  int configuredNodes() {
    return addresses.nodes();
  }

  /**
   * The members that have proved their stated node id.
   *
   * @param again called a moment later if a member has no proof yet
   */
  synchronized Set<Member> proved(Set<Member> stated, Runnable again) {
    if (connections == null) {
      return stated;
    }
    TlsMember running = Objects.requireNonNull(tls, "the member that listens");
    Set<Member> proved = new LinkedHashSet<>();
    Set<UUID> impostors = new HashSet<>();
    boolean all = true;
    for (Member member : stated) {
      String node =
          member.localMember() ? settings.nodeId() : running.provedAt(member.getAddress());
      if (node == null) {
        all = false;
      } else if (node.equals(member.getAttribute(Members.NODE_ATTRIBUTE))) {
        proved.add(member);
      } else {
        impostors.add(member.getUuid());
        if (!reportedImpostors.contains(member.getUuid())) {
          LOG.log(
              Level.WARNING,
              "{0} is left out: it states another node id than that of its certificate, which is {1}."
                  + " Give that node the certificate for its own id",
              member,
              node);
        }
      }
    }
    reportedImpostors = impostors;
    if (!all && !recheckScheduled) {
      recheckScheduled = true;
      connections.after(
          RECHECK_DELAY,
          () -> {
            recheckStarted();
            again.run();
          });
    }
    return proved;
  }

  private synchronized void recheckStarted() {
    recheckScheduled = false;
  }

  /** How often this node's credentials changed while it ran. */
  long credentialChanges() {
    return connections == null ? 0 : connections.changes();
  }

  /** How many incoming connections ended without authenticating. */
  long refusedConnections() {
    return connections == null ? 0 : connections.refused();
  }

  /** Stops watching the connections. The member is shut down separately. */
  @Override
  public void close() {
    if (connections != null) {
      connections.close();
    }
  }
}
