package io.parley.kafka;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.NoOffsetForPartitionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The last stage of the program. It appends the records of some topics to Parley, with a {@link
 * Delivery} for each partition, and commits their offsets afterwards. Dead letters commit in one
 * transaction with those offsets.
 *
 * <p>It is a plain consumer, because a thread of Kafka Streams cannot wait for Parley without
 * losing its transaction. For one thread, which creates a new sender after a {@link
 * KafkaException}.
 */
final class Sender implements AutoCloseable {
  /**
   * How often a copy also commits the partitions that have no new records, so that their progress
   * follows the watermark. Roll-ups need no such thing, because their progress arrives as records.
   */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final Settings settings;
  private final ParleyApi parley;
  private final Binding binding;
  private final LongSupplier watermark;
  private final KafkaConsumer<byte[], byte[]> consumer;

  /** The next offset of each partition after its last poll, with the leader's epoch. */
  private final Map<TopicPartition, OffsetAndMetadata> polled = new HashMap<>();

  private @Nullable KafkaProducer<byte[], byte[]> producer;
  private long idleCommittedAt = System.nanoTime();

  Sender(Settings settings, ParleyApi parley, Binding binding, LongSupplier watermark) {
    this.settings = settings;
    this.parley = parley;
    this.binding = binding;
    this.watermark = watermark;
    Map<String, Object> config = Clients.consumerConfig(settings, "none");
    config.put("group.id", settings.senderGroup());
    config.putIfAbsent("max.poll.records", "1000");
    this.consumer = new Clients().getConsumer(config);
    consumer.subscribe(settings.sentTopics());
  }

  /**
   * Polls once, and sends the records. If Parley is unavailable, it throws, but keeps its
   * partitions and polls the same records again.
   */
  void step() {
    try {
      send(consumer.poll(Duration.ofMillis(500)));
    } catch (NoOffsetForPartitionException e) {
      consumer.seekToBeginning(e.partitions());
    }
  }

  private void send(ConsumerRecords<byte[], byte[]> records) {
    polled.putAll(records.nextOffsets());
    boolean idleToo = !settings.rollsUp() && System.nanoTime() - idleCommittedAt > IDLE_NANOS;
    Set<TopicPartition> left =
        new HashSet<>(idleToo ? consumer.assignment() : records.partitions());
    if (left.isEmpty()) {
      return;
    }
    idleCommittedAt = idleToo ? System.nanoTime() : idleCommittedAt;
    try {
      binding.requireSameTopics(settings.sentTopics());
      Map<TopicPartition, OffsetAndMetadata> committed = consumer.committed(left);
      for (TopicPartition partition : List.copyOf(left)) {
        Delivery delivery =
            new Delivery(
                settings,
                parley,
                binding.sources(),
                Progress.of(committed.get(partition)),
                System.currentTimeMillis());
        Progress progress = delivery.send(records.records(partition), watermark.getAsLong());
        long position = consumer.position(partition);
        // Kafka's leader epoch lets the next start find a truncation (see Truncations). It is
        // valid only for the offset that it came with.
        Optional<Integer> epoch =
            Stream.of(polled.get(partition), committed.get(partition))
                .filter(known -> known != null && known.offset() == position)
                .flatMap(known -> known.leaderEpoch().stream())
                .findFirst();
        commit(
            Map.of(partition, new OffsetAndMetadata(position, epoch, progress.json())),
            delivery.deadLetters);
        left.remove(partition);
      }
    } finally {
      // After a failure, the partitions that were not committed go back to their first polled
      // record, so that the next poll returns the same records.
      left.retainAll(records.partitions());
      for (TopicPartition partition : left) {
        var first = records.records(partition).get(0);
        consumer.seek(partition, new OffsetAndMetadata(first.offset(), first.leaderEpoch(), ""));
      }
    }
  }

  private void commit(
      Map<TopicPartition, OffsetAndMetadata> offsets,
      List<ProducerRecord<byte[], byte[]>> deadLetters) {
    if (deadLetters.isEmpty()) {
      consumer.commitSync(offsets);
      return;
    }
    if (producer == null) {
      Map<String, Object> config = settings.kafka("producer.");
      config.put("transactional.id", settings.application + "-" + UUID.randomUUID());
      config.putIfAbsent("transaction.timeout.ms", "15000");
      producer = new Clients().getProducer(config);
      producer.initTransactions();
    }
    producer.beginTransaction();
    for (ProducerRecord<byte[], byte[]> letter : deadLetters) {
      // The commit fails if this does.
      var _ = producer.send(letter);
    }
    producer.sendOffsetsToTransaction(offsets, consumer.groupMetadata());
    producer.commitTransaction();
  }

  @Override
  public void close() {
    try (consumer) {
      if (producer != null) {
        producer.close(Duration.ofSeconds(5));
      }
    }
  }
}
