package io.parley.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;

/**
 * Tracks the time before which all records that had reached Kafka have been processed.
 *
 * <p>It notes the current time and the end offsets of the input topics, and waits until the
 * application's group has committed those offsets. In a roll-up, the results are then in the next
 * {@linkplain Settings#stages stage}'s topic, where it does the same. Then the noted time becomes
 * the watermark. Each instance finds this out for itself, and for all partitions. Neither a
 * producer's clock nor an idle partition matters. One thread calls {@link #advance}.
 */
final class Watermark implements LongSupplier {
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(15);

  private final Settings settings;
  private final Broker broker;
  private final KafkaConsumer<byte[], byte[]> probe;

  /**
   * The end offsets of the present stage that the group has not passed yet. It is empty between two
   * stages.
   */
  private Map<TopicPartition, Long> ends = new HashMap<>();

  /** The group's positions at the last check. */
  private Map<TopicPartition, Long> previousPositions = Map.of();

  /** The index in {@link Settings#stages} of the stage that is being waited for. */
  private int stage;

  /**
   * When the end offsets of the first stage were noted, in milliseconds. It becomes the next
   * watermark.
   */
  private long noted;

  /** The {@link System#nanoTime} at which the group last made progress towards {@link #ends}. */
  private long moved = System.nanoTime();

  private volatile long reached;
  private volatile List<String> stalled = List.of();

  Watermark(Settings settings, Broker broker) {
    this.settings = settings;
    this.broker = broker;
    Map<String, Object> config = Clients.consumerConfig(settings, "none");
    config.putAll(Map.of("max.partition.fetch.bytes", "262144", "fetch.max.wait.ms", "10"));
    this.probe = new Clients().getRestoreConsumer(config);
  }

  /** In milliseconds since the epoch; 0 until it is known. */
  @Override
  public long getAsLong() {
    return reached;
  }

  /** The partitions that it waits for, if the group has read none of them for a while. */
  List<String> stalled() {
    return stalled;
  }

  /**
   * Checks the present stage, and moves on through as many stages as the group has passed. After
   * the last one, it publishes the noted time and starts over.
   */
  void advance() {
    for (; stage < settings.stages().size(); stage++) {
      List<String> topics = settings.stages().get(stage);
      if (ends.isEmpty()) {
        noted = stage == 0 ? System.currentTimeMillis() : noted;
        ends = broker.offsets(topics, OffsetSpec.latest());
      }
      Map<TopicPartition, Long> positions = broker.positions(settings.application, topics);
      ends.entrySet()
          .removeIf(
              end ->
                  hasPassed(
                      end.getKey(), positions.getOrDefault(end.getKey(), 0L), end.getValue()));
      if (ends.isEmpty()
          || ends.keySet().stream()
              .anyMatch(one -> !Objects.equals(positions.get(one), previousPositions.get(one)))) {
        moved = System.nanoTime();
      }
      stalled =
          System.nanoTime() - moved < STALL_NANOS
              ? List.of()
              : ends.keySet().stream().map(TopicPartition::toString).sorted().toList();
      previousPositions = positions;
      if (!ends.isEmpty()) {
        return;
      }
    }
    reached = noted;
    stage = 0;
  }

  /**
   * Whether the group has read all records before this end. Its position can stay before the end
   * for ever, if only transaction markers and aborted records follow. So if the position has not
   * moved, this reads ahead to check.
   */
  private boolean hasPassed(TopicPartition partition, long position, long end) {
    if (position >= end || position != previousPositions.getOrDefault(partition, -1L)) {
      return position >= end;
    }
    probe.assign(List.of(partition));
    probe.seek(partition, position);
    try {
      // A poll skips markers and aborted records, and so may advance without returning any. The
      // loop ends at the first real record, at the end, or when a poll makes no progress.
      for (long before = -1;
          before < probe.position(partition) && probe.position(partition) < end; ) {
        before = probe.position(partition);
        List<ConsumerRecord<byte[], byte[]>> records =
            probe.poll(Duration.ofMillis(500)).records(partition);
        if (!records.isEmpty()) {
          return records.get(0).offset() >= end;
        }
      }
      return probe.position(partition) >= end;
    } catch (OffsetOutOfRangeException e) {
      // The group has moved on meanwhile, or else its own consumer reports the loss.
      return false;
    }
  }
}
