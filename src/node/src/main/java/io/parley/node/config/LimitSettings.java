package io.parley.node.config;

import io.parley.replica.Limits;
import java.time.Duration;
import java.util.List;

/** How much callers may send, store and keep open. */
public final class LimitSettings {
  /** The maximum size of an entry or register value. */
  public static final Setting<Integer> MAX_VALUE =
      Setting.number(
          "parley.max-value",
          256 << 10,
          1,
          Limits.MAX_VALUE_BYTES,
          "bytes",
          "The maximum size of an entry's payload or a register's value.");

  /** The maximum size of a batch of lines. */
  public static final Setting<Integer> MAX_LINES_BYTES =
      Setting.number(
          "parley.max-lines-bytes",
          4 << 20,
          1,
          64 << 20,
          "bytes",
          "The maximum size of a request body that holds many lines or events, such as a"
              + " batch or an append of many entries.");

  /** Lines of a batch. */
  public static final Setting<Integer> MAX_LINES =
      Setting.number(
          "parley.max-lines",
          10_000,
          1,
          100_000,
          "lines",
          "The maximum number of lines or events in one append or batch.");

  /** Names of counters and registers. */
  public static final Setting<Integer> MAX_NAMES =
      Setting.number(
          "parley.max-names",
          1_000_000,
          1,
          1_000_000_000,
          "names",
          "The maximum number of counters, maxima, register values, set members and map"
              + " values together. A counter or maximum counts once for each node that writes to"
              + " it. At the limit, this node refuses to create more, with 507.");

  /** Bytes in the store. */
  public static final Setting<Long> MAX_BYTES =
      Setting.amount(
          "parley.max-bytes",
          1L << 40,
          1 << 20,
          1L << 50,
          "bytes",
          "The maximum total size of the log, counters, registers, checkpoint states and"
              + " stored responses. At the limit, this node refuses writes that add bytes, with 507. Set it below the"
              + " capacity of the disk.");

  /** Answers under idempotency keys, and in lanes. */
  public static final Setting<Integer> MAX_KEYS =
      Setting.number(
          "parley.max-keys",
          100_000_000,
          1,
          1_000_000_000,
          "keys",
          "The maximum number of Idempotency-Key values that the node remembers. It"
              + " remembers each for a day. At the limit, a write with a new key gets 507."
              + " The same limit applies separately to lanes.");

  /** Streams of the log. */
  public static final Setting<Integer> MAX_LOG_STREAMS =
      Setting.number(
          "parley.max-log-streams",
          10_000,
          1,
          100_000,
          "streams",
          "The maximum number of streams in the log, not counting the stream named default."
              + " At the limit, this node refuses to create more, with 507.");

  /** The limit on the streams that one restricted user has created. */
  public static final Setting<Integer> USER_LOG_STREAMS =
      Setting.number(
          "parley.user.max-log-streams",
          0,
          0,
          100_000,
          "streams",
          "The maximum number of streams that one restricted user may create. Creating"
              + " another fails with 507. The default of 0 means a tenth of"
              + " parley.max-log-streams.");

  /** The limit on the groups that one restricted user has created. */
  public static final Setting<Integer> USER_GROUPS =
      Setting.number(
          "parley.user.max-groups",
          100,
          1,
          1000,
          "groups",
          "The maximum number of consumer groups that one restricted user may create."
              + " Creating another fails with 507.");

  /** How long an entry's id is recognised. */
  public static final Setting<Duration> IDENTITY_RETENTION =
      Setting.duration(
          "parley.identity.retention",
          Duration.ofDays(7),
          Duration.ofMinutes(1),
          Duration.ofDays(3650),
          "How long a node remembers an entry's id, and so recognises a repeat as a"
              + " duplicate, even if the entry has expired or was erased. The node remembers the"
              + " id for longer while an unreachable peer lacks it. Raise it if clients may retry"
              + " later than this.");

  /** How long a tombstone stays at least. */
  public static final Setting<Duration> TOMBSTONES =
      Setting.duration(
          "parley.retention.tombstones",
          Duration.ofMinutes(1),
          Duration.ofSeconds(1),
          Duration.ofDays(3650),
          "The minimum time for which a node keeps the tombstone of a deleted value. The"
              + " node keeps it for longer while a registered peer has not received it.");

  /** How long the header of an entry with an identity stays at least. */
  public static final Setting<Duration> EXPIRED_IDENTITIES =
      Setting.duration(
          "parley.retention.identities",
          Duration.ofMinutes(2),
          Duration.ofSeconds(1),
          Duration.ofDays(3650),
          "The minimum age of an entry with an id before retention may delete the entry's"
              + " header. You need not change it, because parley.identity.retention decides how"
              + " long the id is remembered.");

  /** When an unfinished erasure is overdue. */
  public static final Setting<Duration> ERASURE_DEADLINE =
      Setting.duration(
          "parley.erasure.deadline",
          Duration.ofHours(1),
          Duration.ofSeconds(1),
          Duration.ofDays(3650),
          "How long an erasure may stay unfinished before the node's status shows a" + " warning.");

  /** Event streams. */
  public static final Setting<Integer> MAX_STREAMS =
      Setting.number(
          "parley.max-streams",
          64,
          1,
          10_000,
          "streams",
          "The maximum number of server-sent event streams that are open at once. One user"
              + " may have three quarters of them. Further requests get 503.");

  /** How long to wait for a client that reads slowly. */
  public static final Setting<Duration> READ_PATIENCE =
      Setting.duration(
          "parley.read-patience",
          Duration.ofSeconds(20),
          Duration.ofSeconds(1),
          Duration.ofHours(1),
          "How long the node waits for a slow client. After this time, it disconnects a"
              + " client that reads less than 16 KiB a second. Raise it for clients on slow"
              + " networks.");

  /** The maximum state size. */
  public static final Setting<Integer> MAX_STATE =
      Setting.number(
          "parley.checkpoint.max-state",
          (int) Limits.MAX_STATE_BYTES,
          1,
          (int) Limits.MAX_STATE_BYTES,
          "bytes",
          "The maximum size of a state that is submitted to a checkpoint.");

  /** Submissions at once. */
  public static final Setting<Integer> MAX_UPLOADS =
      Setting.number(
          "parley.checkpoint.max-uploads",
          4,
          1,
          64,
          "submissions",
          "The maximum number of checkpoint states that are being uploaded at once. Each"
              + " upload uses a thread and 2 MiB of memory. One user may have three quarters of"
              + " the uploads. Further uploads get 503.");

  /** The states of one partition. */
  public static final Setting<Integer> MAX_GROUP_STATE =
      Setting.number(
          "parley.groups.max-state",
          64 << 20,
          1,
          (int) Limits.MAX_STATE_BYTES,
          "bytes",
          "The maximum total size of the states of one partition of a consumer group. A"
              + " request that would exceed it gets 413.");

  /** Requests that read or write the states of groups. */
  public static final Setting<Integer> MAX_GROUP_TRANSFERS =
      Setting.number(
          "parley.groups.max-transfers",
          16,
          1,
          256,
          "requests",
          "The maximum number of uploads, restores and downloads of consumer groups' states"
              + " at once. Each transfer uses a thread and 2 MiB of memory. One user may have"
              + " three quarters of the transfers. Further requests get 503.");

  static final List<Setting<?>> ALL =
      List.of(
          MAX_VALUE,
          MAX_LINES_BYTES,
          MAX_LINES,
          MAX_NAMES,
          MAX_BYTES,
          MAX_KEYS,
          MAX_LOG_STREAMS,
          USER_LOG_STREAMS,
          USER_GROUPS,
          IDENTITY_RETENTION,
          TOMBSTONES,
          EXPIRED_IDENTITIES,
          ERASURE_DEADLINE,
          MAX_STREAMS,
          READ_PATIENCE,
          MAX_STATE,
          MAX_UPLOADS,
          MAX_GROUP_STATE,
          MAX_GROUP_TRANSFERS);

  private LimitSettings() {}

  /**
   * Returns the size limit for a site's request. A site sends the entries of one commit in one
   * page, and they may not compress, so the limit is twice the largest append.
   */
  public static int maxSiteBodyBytes(Settings settings) {
    return 2 * Math.max(settings.get(MAX_LINES_BYTES), 2 * Limits.MAX_VALUE_BYTES);
  }
}
