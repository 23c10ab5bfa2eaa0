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
          "The maximum size of a request with many lines.");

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
          "Counters and maxima, once for each node that writes them, and the values of registers, sets and maps."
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
              + " writes that add no bytes are taken here: 507. Set it below what the disk"
              + " holds.");

  /** Answers under idempotency keys. */
  public static final Setting<Integer> MAX_KEYS =
      Setting.number(
          "parley.max-keys",
          100_000_000,
          1,
          1_000_000_000,
          "keys",
          "Values of Idempotency-Key that are remembered, each for a day. Beyond it a write with"
              + " a new one is refused: 507.");

  /** Streams of the log. */
  public static final Setting<Integer> MAX_LOG_STREAMS =
      Setting.number(
          "parley.max-log-streams",
          10_000,
          1,
          100_000,
          "streams",
          "Streams of the log, besides default. Beyond it no new one is made here: 507.");

  /** The limit on the streams that one restricted user has created. */
  public static final Setting<Integer> USER_LOG_STREAMS =
      Setting.number(
          "parley.user.max-log-streams",
          0,
          0,
          100_000,
          "streams",
          "Streams that one restricted user may create; beyond it: 507. The default of 0 means a"
              + " tenth of parley.max-log-streams.");

  /** The limit on the groups that one restricted user has created. */
  public static final Setting<Integer> USER_GROUPS =
      Setting.number(
          "parley.user.max-groups",
          100,
          1,
          1000,
          "groups",
          "Consumer groups that one restricted user may create; beyond it: 507.");

  /** How long an entry's id is recognised. */
  public static final Setting<Duration> IDENTITY_RETENTION =
      Setting.duration(
          "parley.identity.retention",
          Duration.ofDays(7),
          Duration.ofMinutes(1),
          Duration.ofDays(3650),
          "How long a repeat of an id is a duplicate, whatever became of the entry; longer while an unreachable peer lacks it.");

  /** How long a tombstone stays at least. */
  public static final Setting<Duration> TOMBSTONES =
      Setting.duration(
          "parley.retention.tombstones",
          Duration.ofMinutes(1),
          Duration.ofSeconds(1),
          Duration.ofDays(3650),
          "How long a deleted value's tombstone stays; longer while a registered peer lacks it.");

  /** How long the header of an entry with an identity stays at least. */
  public static final Setting<Duration> EXPIRED_IDENTITIES =
      Setting.duration(
          "parley.retention.identities",
          Duration.ofMinutes(2),
          Duration.ofSeconds(1),
          Duration.ofDays(3650),
          "No longer needed: identities outlive the cut. It only delays the cut of an entry with an identity until this age.");

  /** When an unfinished erasure is overdue. */
  public static final Setting<Duration> ERASURE_DEADLINE =
      Setting.duration(
          "parley.erasure.deadline",
          Duration.ofHours(1),
          Duration.ofSeconds(1),
          Duration.ofDays(3650),
          "How long an erasure may stay unfinished before the status warns of it.");

  /** Event streams. */
  public static final Setting<Integer> MAX_STREAMS =
      Setting.number(
          "parley.max-streams",
          64,
          1,
          10_000,
          "streams",
          "Consumers of server-sent events at once. One user gets three quarters of them. Beyond it:"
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
          "The maximum size of a state that is submitted to a checkpoint.");

  /** Submissions at once. */
  public static final Setting<Integer> MAX_UPLOADS =
      Setting.number(
          "parley.checkpoint.max-uploads",
          4,
          1,
          64,
          "submissions",
          "States that may be submitted at once. One user gets three quarters of them. Each holds a"
              + " thread and 2 MiB. Beyond it: 503.");

  /** The states of one partition. */
  public static final Setting<Integer> MAX_GROUP_STATE =
      Setting.number(
          "parley.groups.max-state",
          64 << 20,
          1,
          (int) Limits.MAX_STATE_BYTES,
          "bytes",
          "The maximum size of a partition's states together. Beyond it: 413.");

  /** Requests that read or write the states of groups. */
  public static final Setting<Integer> MAX_GROUP_TRANSFERS =
      Setting.number(
          "parley.groups.max-transfers",
          16,
          1,
          256,
          "requests",
          "Uploads, restores and downloads of partitions' states at once. One user gets three quarters"
              + " of them. Each holds a thread and 2 MiB. Beyond it: 503.");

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
}
