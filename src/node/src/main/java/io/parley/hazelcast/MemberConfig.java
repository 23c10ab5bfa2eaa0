package io.parley.hazelcast;

import com.hazelcast.config.AdvancedNetworkConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.ServerSocketEndpointConfig;
import com.hazelcast.config.TopicConfig;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;

/**
 * The configuration of the embedded member: topics between known addresses, and nothing else that
 * Hazelcast can do.
 */
final class MemberConfig {
  /** The prefix of all topic names. */
  static final String TOPICS = "parley.";

  /** The topic that all nodes listen to. */
  static final String LIVE_TOPIC = TOPICS + "live";

  /** The prefix of a node's own topic. The node id follows it. */
  static final String NODE_TOPIC = TOPICS + "node.";

  /**
   * The heartbeat timeout. It outlasts the thread starvation of a starting server, yet keeps the
   * queue for a frozen member small.
   */
  static final Duration MAX_NO_HEARTBEAT = Duration.ofSeconds(20);

  /** A member must miss several heartbeats before it is dropped. */
  private static final Duration HEARTBEAT = Duration.ofSeconds(2);

  /** How often the master of a cluster looks for other clusters of its name, to merge with them. */
  private static final Duration MERGE = Duration.ofSeconds(5);

  /**
   * How long a starting node waits for members that accept connections and do not answer, as frozen
   * ones do. Servers that start together delay each other for less.
   */
  static final Duration JOIN = Duration.ofSeconds(60);

  /** A member that leaves has nothing to hand over. */
  private static final Duration SHUTDOWN = Duration.ofSeconds(3);

  /**
   * How many events may wait for the one thread that decodes them. It fits a burst of pushes, and
   * bounds memory better than Hazelcast's default of a million.
   */
  private static final int EVENTS = 8192;

  /**
   * Hazelcast waits up to this long for an answer to every 100,000th message. A frozen member must
   * not delay messages to the others.
   */
  private static final Duration SYNC = Duration.ofMillis(250);

  /** Topics need no partitions; Hazelcast needs some. The same on all members. */
  private static final int PARTITIONS = 11;

  private MemberConfig() {}

  /**
   * Builds the configuration.
   *
   * @param members the addresses to contact, at the start and later
   * @param join how long to wait for them to answer
   */
  static Config of(
      HazelcastSettings settings, String instanceName, MemberAddresses members, Duration join) {
    Config config = new Config(instanceName);
    config.setClusterName(settings.clusterName());
    // Avoids class loader leaks between this application and others.
    config.setClassLoader(MemberConfig.class.getClassLoader());
    config
        .getMemberAttributeConfig()
        .setAttribute(Members.NODE_ATTRIBUTE, settings.nodeId())
        .setAttribute(Members.PROTOCOL_ATTRIBUTE, Members.OWN_PROTOCOL);
    if (!settings.httpAddress().isEmpty()) {
      config
          .getMemberAttributeConfig()
          .setAttribute(Members.HTTP_ATTRIBUTE, settings.httpAddress());
    }
    config.addTopicConfig(
        new TopicConfig(TOPICS + "*")
            .setGlobalOrderingEnabled(false)
            .setMultiThreadingEnabled(false)
            .setStatisticsEnabled(false));
    config.getMetricsConfig().setEnabled(false);
    config.getJetConfig().setEnabled(false);
    network(config.getAdvancedNetworkConfig(), settings, members);
    config.getSerializationConfig().setJavaSerializationFilterConfig(ReadableFailures.filter());
    properties(config);
    config.setProperty("hazelcast.local.localAddress", number(settings.bindAddress()));
    config.setProperty("hazelcast.max.join.seconds", seconds(join));
    return config;
  }

  /** Resolves the bind address. Members use IP addresses, and would not find themselves by name. */
  static String number(String bind) {
    try {
      return InetAddress.getByName(bind).getHostAddress();
    } catch (UnknownHostException e) {
      return bind; // The start will fail with an error that names this address.
    }
  }

  /** Allows only members: no clients, REST or memcache. */
  private static void network(
      AdvancedNetworkConfig network, HazelcastSettings settings, MemberAddresses members) {
    ServerSocketEndpointConfig endpoint = new ServerSocketEndpointConfig();
    endpoint.setPort(settings.port()).setPortAutoIncrement(false).setReuseAddress(true);
    if (!settings.advertised().isEmpty()) {
      endpoint.setPublicAddress(settings.advertised());
    }
    network.setEnabled(true).setMemberEndpointConfig(endpoint);
    network.getJoin().getAutoDetectionConfig().setEnabled(false);
    network.getJoin().getMulticastConfig().setEnabled(false);
    network.getJoin().setTcpIpConfig(members);
  }

  private static void properties(Config config) {
    config
        .setProperty("hazelcast.phone.home.enabled", "false")
        .setProperty("hazelcast.shutdownhook.enabled", "false")
        .setProperty("hazelcast.jmx", "false")
        .setProperty("hazelcast.logging.type", "jdk")
        .setProperty("hazelcast.socket.bind.any", "false")
        // Joining: no waiting for more members, no guessing of ports.
        .setProperty("hazelcast.wait.seconds.before.join", "0")
        .setProperty("hazelcast.tcp.join.port.try.count", "1")
        // Leaving and coming back.
        .setProperty("hazelcast.heartbeat.interval.seconds", seconds(HEARTBEAT))
        .setProperty("hazelcast.max.no.heartbeat.seconds", seconds(MAX_NO_HEARTBEAT))
        .setProperty("hazelcast.merge.first.run.delay.seconds", seconds(MERGE))
        .setProperty("hazelcast.merge.next.run.delay.seconds", seconds(MERGE))
        .setProperty("hazelcast.graceful.shutdown.max.wait", seconds(SHUTDOWN))
        // One thread of each kind: a node exchanges a few thousand messages a second at most.
        .setProperty("hazelcast.io.thread.count", "1")
        .setProperty("hazelcast.event.thread.count", "1")
        .setProperty("hazelcast.event.queue.capacity", Integer.toString(EVENTS))
        .setProperty("hazelcast.event.sync.timeout.millis", Long.toString(SYNC.toMillis()))
        .setProperty("hazelcast.operation.thread.count", "1")
        .setProperty("hazelcast.operation.generic.thread.count", "2")
        .setProperty("hazelcast.operation.response.thread.count", "1")
        .setProperty("hazelcast.clientengine.thread.count", "1")
        .setProperty("hazelcast.clientengine.query.thread.count", "1")
        .setProperty("hazelcast.clientengine.blocking.thread.count", "1")
        .setProperty("hazelcast.partition.count", Integer.toString(PARTITIONS))
        .setProperty("hazelcast.health.monitoring.level", "OFF")
        .setProperty("hazelcast.slow.operation.detector.enabled", "false");
  }

  private static String seconds(Duration duration) {
    return Long.toString(duration.toSeconds());
  }
}
