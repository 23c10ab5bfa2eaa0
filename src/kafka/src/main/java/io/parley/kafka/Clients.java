package io.parley.kafka;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.LogTruncationException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.errors.TaskMigratedException;

/**
 * Creates Kafka's clients, also for Kafka Streams. The main consumer stops the program if the
 * records that it was to read next are deleted, where the usual one would silently skip them.
 */
final class Clients implements KafkaClientSupplier {
  /**
   * Returns the settings of a consumer outside Kafka Streams.
   *
   * @param reset the value of {@code auto.offset.reset}. With "none", a missing offset throws
   */
  static Map<String, Object> consumerConfig(Settings settings, String reset) {
    Map<String, Object> config = settings.kafka("consumer.");
    config.remove("group.id");
    config.putAll(
        Map.of(
            "isolation.level",
            "read_committed",
            "enable.auto.commit",
            "false",
            "allow.auto.create.topics",
            "false",
            "auto.offset.reset",
            reset,
            "group.protocol",
            "classic"));
    return config;
  }

  /** A consumer without a group. */
  static KafkaConsumer<byte[], byte[]> reader(Settings settings, String reset) {
    return new Clients().getRestoreConsumer(consumerConfig(settings, reset));
  }

  @Override
  public Admin getAdmin(Map<String, Object> config) {
    return Admin.create(config);
  }

  @Override
  public KafkaProducer<byte[], byte[]> getProducer(Map<String, Object> config) {
    return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
  }

  @Override
  public KafkaConsumer<byte[], byte[]> getConsumer(Map<String, Object> config) {
    return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer()) {
      @Override
      public ConsumerRecords<byte[], byte[]> poll(Duration timeout) {
        try {
          return super.poll(timeout);
        } catch (OffsetOutOfRangeException e) {
          String internal = Pattern.quote(config.get("group.id") + "-") + ".*-repartition";
          if (!(e instanceof LogTruncationException)
              && e.partitions().stream().allMatch(one -> one.topic().matches(internal))) {
            // Kafka Streams deletes the records of a repartition topic once they are processed. So
            // another instance has processed these while this one was paused, and nothing is lost.
            // This exception makes the thread rejoin its group.
            throw new TaskMigratedException("The next records are purged", e);
          }
          throw new CommandException(
              Exit.REFUSED,
              "Kafka no longer has the records at %s, which were to be read next. Start again to see how many are lost"
                  .formatted(e.offsetOutOfRangePartitions()),
              e);
        }
      }
    };
  }

  @Override
  public KafkaConsumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> config) {
    return new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer());
  }

  @Override
  public KafkaConsumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> config) {
    return getRestoreConsumer(config);
  }
}
