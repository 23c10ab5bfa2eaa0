package io.parley.node.config;

import io.parley.concurrent.QueueBounds;
import io.parley.crdt.Origin;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.ProtocolVersions;
import io.parley.hazelcast.HazelcastSettings;
import io.parley.replica.Limits;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/** All settings of a node, in one place: each with default, unit, bounds and purpose. Immutable. */
public final class Settings {

  private static final Pattern HOST_PORT =
      Pattern.compile("[^\\s:,]+(:\\d{1,5})?|\\[[0-9a-fA-F:.]+](:\\d{1,5})?");

  /** Who this node is. */
  public static final Setting<String> NODE_ID =
      new Setting<>(
          "parley.node-id",
          "",
          "1 to 64 of A-Z a-z 0-9 . _ -, the first a letter or digit; unique in the cluster",
          "This node's name. Left out: the host's name.",
          text -> text.isEmpty() ? "" : Origin.requireNodeId(text));

  /** The group of nodes that belong together. */
  public static final Setting<String> CLUSTER_NAME =
      text("parley.hazelcast.cluster-name", "parley", "Only members of one name find each other.");

  /** Where the member listens. */
  public static final Setting<String> BIND =
      text(
          "parley.hazelcast.bind",
          "127.0.0.1",
          "The address that this node's Hazelcast member listens on, and no other.");

  /** The member's port. */
  public static final Setting<Integer> PORT =
      Setting.number(
          "parley.hazelcast.port",
          5701,
          1,
          65_535,
          "",
          "The TCP port of this node's Hazelcast member.");

  /** Where the others are. */
  public static final Setting<List<String>> MEMBERS =
      new Setting<>(
          "parley.hazelcast.members",
          "",
          "host:port or dns:name, several separated by commas; an IPv6 address in brackets",
          "Where the other members are; this node's own address may be among them. A name stands"
              + " for all its addresses, and is looked up again while members are missing; with"
              + " dns: it may have none yet. Without a port: this node's own. Empty: a cluster of"
              + " one.",
          Settings::members);

  /** Where others reach the member. */
  public static final Setting<String> ADVERTISED =
      new Setting<>(
          "parley.hazelcast.advertised",
          "",
          "host:port",
          "Where others reach this node's member, if that is not where it listens.",
          text -> {
            Setting.require(text.isEmpty() || HOST_PORT.matcher(text).matches(), "host:port");
            return text;
          });

  /** How often a round is run. */
  public static final Setting<Duration> INTERVAL =
      Setting.duration(
          "parley.gossip.interval",
          Duration.ofMillis(500),
          Duration.ofMillis(50),
          Duration.ofHours(1),
          "Time between rounds; each costs one digest per peer. A node that starts asks each half"
              + " second until it has joined, whatever the interval. A lost push is sent again"
              + " after this and half a second; on a node that is overloaded, up to 8 seconds"
              + " later.");

  /** Peers per round. */
  public static final Setting<Integer> FANOUT =
      Setting.number("parley.gossip.fanout", 3, 1, 64, "peers", "Peers that a round talks to.");

  /** Rounds of silence. */
  public static final Setting<Integer> STALE_ROUNDS =
      Setting.number(
          "parley.gossip.stale-rounds",
          10,
          2,
          100_000,
          "rounds",
          "A peer that was silent for so many of this node's rounds is stale. With more peers than"
              + " fanout, use more.");

  /** The maximum message size. */
  public static final Setting<Integer> MAX_MESSAGE =
      Setting.number(
          "parley.gossip.max-message",
          2 * Limits.MIN_MESSAGE_BYTES,
          Limits.MIN_MESSAGE_BYTES,
          64 << 20,
          "bytes",
          "The greatest message; the same on all nodes. A peer far behind is fed in pages of 512"
              + " KiB, or of one value that is greater.");

  /** The highest version of the protocol. */
  public static final Setting<Integer> MAX_PROTOCOL =
      Setting.number(
          "parley.gossip.max-protocol",
          ProtocolVersions.ALL.highest(),
          ProtocolVersions.ALL.lowest(),
          ProtocolVersions.ALL.highest(),
          "",
          "The highest version of the protocol that this node speaks. Two nodes speak the highest"
              + " that both know, so it need not be set; a lower one is for going back.");

  /** Clock tolerance. */
  public static final Setting<Duration> MAX_AHEAD =
      Setting.duration(
          "parley.clock.max-ahead",
          Duration.ofSeconds(60),
          Duration.ofMillis(100),
          Duration.ofDays(1),
          "How far ahead of this node's time a write may be stamped. One from further ahead waits"
              + " until its time has come. A clock that is off by more than half of this is"
              + " wrong.");

  /** Writes that wait. */
  public static final Setting<Integer> WRITER_QUEUE =
      Setting.number(
          "parley.writer.queue",
          8192,
          1,
          1_000_000,
          "writes",
          "Writes that may wait; beyond it: 503.");

  /** Bytes that wait. */
  public static final Setting<Integer> WRITER_QUEUE_BYTES =
      Setting.number(
          "parley.writer.queue-bytes",
          64 << 20,
          1 << 20,
          1 << 30,
          "bytes",
          "What waiting writes may hold; beyond it: 503.");

  /** Writes of one transaction. */
  public static final Setting<Integer> WRITER_BATCH =
      Setting.number(
          "parley.writer.batch",
          512,
          1,
          10_000,
          "writes",
          "Writes that one transaction takes: more is faster, and longer.");

  /** Bytes of one transaction. */
  public static final Setting<Integer> WRITER_BATCH_BYTES =
      Setting.number(
          "parley.writer.batch-bytes",
          4 << 20,
          1 << 16,
          256 << 20,
          "bytes",
          "What the writes of one transaction may hold.");

  /** Messages that wait. */
  public static final Setting<Integer> INBOX =
      Setting.number(
          "parley.inbox.messages",
          4096,
          16,
          1_000_000,
          "messages",
          "Messages that may wait, each way; what is dropped heals by rounds.");

  /** Bytes of messages that wait. */
  public static final Setting<Integer> INBOX_BYTES =
      Setting.number(
          "parley.inbox.bytes",
          64 << 20,
          8 << 20,
          1 << 30,
          "bytes",
          "What waiting messages may hold, each way.");

  /** The maximum size of an entry or register value. */
  public static final Setting<Integer> MAX_VALUE =
      Setting.number(
          "parley.max-value",
          256 << 10,
          1,
          Limits.MAX_VALUE_BYTES,
          "bytes",
          "The greatest payload of an entry and value of a register.");

  /** The maximum size of a batch of lines. */
  public static final Setting<Integer> MAX_LINES_BYTES =
      Setting.number(
          "parley.max-lines-bytes",
          4 << 20,
          1,
          64 << 20,
          "bytes",
          "The greatest body of an append of many lines.");

  /** Lines of a batch. */
  public static final Setting<Integer> MAX_LINES =
      Setting.number("parley.max-lines", 10_000, 1, 100_000, "lines", "Lines of one append.");

  /** Names of counters and registers. */
  public static final Setting<Integer> MAX_NAMES =
      Setting.number(
          "parley.max-names",
          1_000_000,
          1,
          1_000_000_000,
          "names",
          "Counters and maxima, once for each node that writes them, and registers with a value."
              + " Beyond it no new one is made here: 507.");

  /** Bytes in the store. */
  public static final Setting<Long> MAX_BYTES =
      Setting.amount(
          "parley.max-bytes",
          1L << 40,
          1 << 20,
          1L << 50,
          "bytes",
          "What the log, counters, registers and the states of checkpoints may hold. Beyond it only"
              + " what exists is replaced and deleted here: 507. Set it below what the disk"
              + " holds.");

  /** Answers under idempotency keys. */
  public static final Setting<Integer> MAX_KEYS =
      Setting.number(
          "parley.max-keys",
          100_000_000,
          1,
          1_000_000_000,
          "keys",
          "Values of Idempotency-Key that are remembered, each for a day. Beyond it an append with"
              + " a new one is refused: 507.");

  /** Event streams. */
  public static final Setting<Integer> MAX_STREAMS =
      Setting.number(
          "parley.max-streams",
          64,
          1,
          10_000,
          "streams",
          "Consumers of server-sent events at once, of one user three quarters of it; beyond it:"
              + " 503.");

  /** How long to wait for a client that reads slowly. */
  public static final Setting<Duration> READ_PATIENCE =
      Setting.duration(
          "parley.read-patience",
          Duration.ofSeconds(20),
          Duration.ofSeconds(1),
          Duration.ofHours(1),
          "How long a client may keep this node waiting while it takes an answer. After that it is"
              + " cut off if it takes less than 16 KiB a second.");

  /** The maximum state size. */
  public static final Setting<Integer> MAX_STATE =
      Setting.number(
          "parley.checkpoint.max-state",
          (int) Limits.MAX_STATE_BYTES,
          1,
          (int) Limits.MAX_STATE_BYTES,
          "bytes",
          "The greatest state that is submitted to a checkpoint.");

  /** Submissions at once. */
  public static final Setting<Integer> MAX_UPLOADS =
      Setting.number(
          "parley.checkpoint.max-uploads",
          4,
          1,
          64,
          "submissions",
          "States that may be submitted at once, by one user three quarters of it; each holds a"
              + " thread and 2 MiB. Beyond it: 503.");

  /** Whether each write is forced to the disk before its answer. */
  public static final Setting<Boolean> DB_SYNC =
      Setting.flag(
          "parley.db.sync",
          false,
          "With H2: a write is answered once the disk has it, in case the power fails."
              + " PostgreSQL does so by itself.");

  /** Whether readiness waits for what the node has missed. */
  public static final Setting<Boolean> READY_CAUGHT_UP =
      Setting.flag(
          "parley.ready.caught-up",
          false,
          "A node that starts is not ready until it has fetched what its live peers had then."
              + " Otherwise it is ready at once, and warns in its status.");

  /** Every setting. */
  public static final List<Setting<?>> ALL =
      withCredentials(
          NODE_ID,
          CLUSTER_NAME,
          BIND,
          PORT,
          MEMBERS,
          ADVERTISED,
          INTERVAL,
          FANOUT,
          STALE_ROUNDS,
          MAX_MESSAGE,
          MAX_PROTOCOL,
          MAX_AHEAD,
          WRITER_QUEUE,
          WRITER_QUEUE_BYTES,
          WRITER_BATCH,
          WRITER_BATCH_BYTES,
          INBOX,
          INBOX_BYTES,
          MAX_VALUE,
          MAX_LINES_BYTES,
          MAX_LINES,
          MAX_NAMES,
          MAX_BYTES,
          MAX_KEYS,
          MAX_STREAMS,
          READ_PATIENCE,
          MAX_STATE,
          MAX_UPLOADS,
          DB_SYNC,
          READY_CAUGHT_UP);

  private static List<Setting<?>> withCredentials(Setting<?>... others) {
    return Stream.of(List.of(others), MemberCredentials.ALL, AccessSettings.ALL)
        .<Setting<?>>flatMap(List::stream)
        .toList();
  }

  private final IdentityHashMap<Setting<?>, Object> values;

  private Settings(IdentityHashMap<Setting<?>, Object> values) {
    this.values = values;
  }

  /**
   * Reads all settings.
   *
   * @param source the text of a name, if it is set
   * @param hostName stands in for a node id that is not set
   * @throws IllegalArgumentException naming every setting that is invalid, its value and the
   *     allowed values
   */
  public static Settings read(Function<String, Optional<String>> source, String hostName) {
    IdentityHashMap<Setting<?>, Object> values = new IdentityHashMap<>();
    StringBuilder wrong = new StringBuilder();
    for (Setting<?> setting : ALL) {
      try {
        values.put(
            setting, setting.value(source.apply(setting.name()).orElse(setting.defaultValue())));
      } catch (IllegalArgumentException e) {
        wrong.append(wrong.isEmpty() ? "" : "; ").append(e.getMessage());
      }
    }
    if (!wrong.isEmpty()) {
      throw new IllegalArgumentException(wrong.toString());
    }
    Settings settings = new Settings(values);
    if (settings.get(INBOX_BYTES) < 2 * settings.get(MAX_MESSAGE)) {
      throw new IllegalArgumentException(
          "%s: got \"%s\", want at least twice %s, which is %s"
              .formatted(
                  INBOX_BYTES.name(),
                  settings.get(INBOX_BYTES),
                  MAX_MESSAGE.name(),
                  settings.get(MAX_MESSAGE)));
    }
    if (settings.get(NODE_ID).isEmpty()) {
      values.put(NODE_ID, NODE_ID.value(hostName));
    }
    return new Settings(values);
  }

  /** Reads all settings from MicroProfile Config. */
  public static Settings fromConfig() {
    Config config = ConfigProvider.getConfig();
    SettingNames.refuseUnknown(config.getPropertyNames(), System.getenv());
    return read(name -> config.getOptionalValue(name, String.class), hostName());
  }

  /** The host name without its domain. Characters that are invalid in a node id become hyphens. */
  private static String hostName() {
    try {
      String name =
          InetAddress.getLocalHost()
              .getHostName()
              .split("\\.", 2)[0]
              .replaceAll("[^A-Za-z0-9._-]", "-");
      return name.substring(0, Math.min(64, name.length()));
    } catch (UnknownHostException e) {
      return "node";
    }
  }

  /** The value of a setting. */
  @SuppressWarnings("unchecked")
  public <T> T get(Setting<T> setting) {
    return (T) Objects.requireNonNull(values.get(setting), setting.name());
  }

  /** The initial gossip settings, without an administrator's changes. */
  public GossipSettings gossip() {
    return new GossipSettings(get(FANOUT), get(STALE_ROUNDS), false, get(MAX_MESSAGE));
  }

  /** The member's settings. */
  public HazelcastSettings hazelcast() {
    QueueBounds queue = new QueueBounds(get(INBOX), get(INBOX_BYTES));
    return new HazelcastSettings(
        get(NODE_ID),
        get(CLUSTER_NAME),
        get(BIND),
        get(PORT),
        get(ADVERTISED),
        get(MEMBERS),
        get(MAX_MESSAGE),
        ProtocolVersions.upTo(get(MAX_PROTOCOL)),
        queue,
        queue);
  }

  /** The writer's bounds. */
  public WriterSettings writer() {
    return new WriterSettings(
        get(WRITER_QUEUE), get(WRITER_QUEUE_BYTES), get(WRITER_BATCH), get(WRITER_BATCH_BYTES));
  }

  private static Setting<String> text(String name, String defaultValue, String purpose) {
    String allowed = "1 to 255 printable ASCII characters without spaces";
    return new Setting<>(
        name,
        defaultValue,
        allowed,
        purpose,
        text -> {
          Setting.require(text.matches("[!-~]{1,255}"), allowed);
          return text;
        });
  }

  private static List<String> members(String text) {
    if (text.isEmpty()) {
      return List.of();
    }
    List<String> members = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    for (String member : members) {
      Setting.require(
          HOST_PORT.matcher(member.replaceFirst("^dns:", "")).matches(), "host:port or dns:name");
    }
    return members;
  }
}
