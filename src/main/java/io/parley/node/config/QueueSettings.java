package io.parley.node.config;

import java.util.List;

/** How many writes and messages may wait, and how many one commit takes. */
public final class QueueSettings {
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
          "Writes that one transaction takes: more raises throughput and latency.");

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
          "Messages that may wait, each way; later rounds make up for dropped ones.");

  /** Bytes of messages that wait. */
  public static final Setting<Integer> INBOX_BYTES =
      Setting.number(
          "parley.inbox.bytes",
          64 << 20,
          8 << 20,
          1 << 30,
          "bytes",
          "What waiting messages may hold, each way.");

  static final List<Setting<?>> ALL =
      List.of(
          WRITER_QUEUE, WRITER_QUEUE_BYTES, WRITER_BATCH, WRITER_BATCH_BYTES, INBOX, INBOX_BYTES);

  private QueueSettings() {}
}
