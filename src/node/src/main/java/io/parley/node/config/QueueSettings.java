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
          "The maximum number of writes that may wait to be committed. Further writes get"
              + " 503.");

  /** Bytes that wait. */
  public static final Setting<Integer> WRITER_QUEUE_BYTES =
      Setting.number(
          "parley.writer.queue-bytes",
          64 << 20,
          1 << 20,
          1 << 30,
          "bytes",
          "The maximum total size of the writes that wait to be committed. Further writes"
              + " get 503.");

  /** Writes of one transaction. */
  public static final Setting<Integer> WRITER_BATCH =
      Setting.number(
          "parley.writer.batch",
          512,
          1,
          10_000,
          "writes",
          "The maximum number of writes in one database transaction. A higher value"
              + " increases throughput, but also latency.");

  /** Bytes of one transaction. */
  public static final Setting<Integer> WRITER_BATCH_BYTES =
      Setting.number(
          "parley.writer.batch-bytes",
          4 << 20,
          1 << 16,
          256 << 20,
          "bytes",
          "The maximum total size of the writes in one database transaction.");

  /** Messages that wait. */
  public static final Setting<Integer> INBOX =
      Setting.number(
          "parley.inbox.messages",
          4096,
          16,
          1_000_000,
          "messages",
          "The maximum number of messages in each of the node's two queues, for messages"
              + " from peers and to peers. When a queue is full, messages are dropped, and later"
              + " gossip rounds make up for them.");

  /** Bytes of messages that wait. */
  public static final Setting<Integer> INBOX_BYTES =
      Setting.number(
          "parley.inbox.bytes",
          64 << 20,
          8 << 20,
          1 << 30,
          "bytes",
          "The maximum total size of the messages in each of the queues from and to peers."
              + " It must be at least twice parley.gossip.max-message.");

  static final List<Setting<?>> ALL =
      List.of(
          WRITER_QUEUE, WRITER_QUEUE_BYTES, WRITER_BATCH, WRITER_BATCH_BYTES, INBOX, INBOX_BYTES);

  private QueueSettings() {}
}
