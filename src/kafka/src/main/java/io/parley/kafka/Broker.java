package io.parley.kafka;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.MissingSourceTopicException;

/**
 * Wraps Kafka's admin client, to read and change topics and the offsets of consumer groups. Each
 * call blocks, and may throw a {@link KafkaException}.
 */
final class Broker implements AutoCloseable {
  /** The failures that no retry cures, wherever they occur in a chain of causes. */
  private static final List<Class<?>> PERMANENT =
      List.of(
          CommandException.class,
          AuthenticationException.class,
          AuthorizationException.class,
          ConfigException.class,
          InvalidConfigurationException.class,
          InvalidTopicException.class,
          MissingSourceTopicException.class,
          PolicyViolationException.class,
          RecordTooLargeException.class);

  private final Admin admin;
  private final Optional<Short> replicas;

  Broker(Settings settings) {
    Map<String, Object> config = settings.kafka("admin.");
    // Kafka refuses a call timeout below the request timeout. So the former gets our default only
    // if the user has not set the latter.
    if (config.putIfAbsent("request.timeout.ms", "15000") == null) {
      config.putIfAbsent("default.api.timeout.ms", "15000");
    }
    this.admin = Admin.create(config);
    this.replicas =
        Optional.of(new StreamsConfig(settings.kafka()).getInt("replication.factor").shortValue());
  }

  /** Whether a retry may cure a failure. */
  static boolean isTemporary(Throwable failure) {
    List<Throwable> causes =
        Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
    return causes.get(causes.size() - 1) instanceof KafkaException
        && causes.stream()
            .noneMatch(one -> PERMANENT.stream().anyMatch(kind -> kind.isInstance(one)));
  }

  private static <T> T await(KafkaFuture<T> result) {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException cause ? cause : new KafkaException(e);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }

  TopicDescription describe(String topic) {
    try {
      return Objects.requireNonNull(
          await(admin.describeTopics(List.of(topic)).allTopicNames()).get(topic));
    } catch (UnknownTopicOrPartitionException e) {
      throw new UnknownTopicOrPartitionException("there is no topic " + topic, e);
    }
  }

  boolean isCompacted(String topic) {
    return setting(topic, "cleanup.policy").contains("compact");
  }

  String setting(String topic, String name) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    return Objects.requireNonNull(
            await(admin.describeConfigs(List.of(resource)).all()).get(resource))
        .get(name)
        .value();
  }

  void alter(String topic, String name, String value) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    await(admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
  }

  boolean hasMembers(String group) {
    try {
      return await(admin.describeConsumerGroups(List.of(group)).all()).values().stream()
          .anyMatch(found -> !found.members().isEmpty());
    } catch (GroupIdNotFoundException e) {
      return false;
    }
  }

  Set<String> topics() {
    return await(admin.listTopics().names());
  }

  String idOf(String topic) {
    return describe(topic).topicId().toString();
  }

  /**
   * Creates a topic unless it exists. It has unlimited retention, so that Kafka deletes nothing
   * unread.
   */
  void create(String topic, int partitions) {
    if (!topics().contains(topic)) {
      NewTopic wanted =
          new NewTopic(topic, Optional.of(partitions), replicas)
              .configs(
                  Map.of(
                      "cleanup.policy",
                      "delete",
                      "retention.ms",
                      "-1",
                      "retention.bytes",
                      "-1",
                      "segment.bytes",
                      "52428800"));
      try {
        await(admin.createTopics(List.of(wanted)).all());
      } catch (TopicExistsException e) {
        // Another instance has started at the same time.
      }
      // The brokers learn of a topic a moment after the controller. Waiting up to five seconds here
      // spares the user a warning about a missing topic.
      for (int polls = 0; polls < 50 && !topics().contains(topic); polls++) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
      }
    }
  }

  Map<TopicPartition, Long> offsets(List<String> topics, OffsetSpec which) {
    Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
    topics.forEach(
        topic ->
            describe(topic)
                .partitions()
                .forEach(one -> specs.put(new TopicPartition(topic, one.partition()), which)));
    Map<TopicPartition, Long> offsets = new HashMap<>();
    await(admin.listOffsets(specs).all())
        .forEach((partition, found) -> offsets.put(partition, found.offset()));
    return offsets;
  }

  Map<TopicPartition, OffsetAndMetadata> committed(String group) {
    return await(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
  }

  /** Where a group continues in each partition. */
  Map<TopicPartition, Long> positions(String group, List<String> topics) {
    Map<TopicPartition, OffsetAndMetadata> committed = committed(group);
    Map<TopicPartition, Long> positions = offsets(topics, OffsetSpec.earliest());
    positions.replaceAll(
        (partition, first) ->
            Optional.ofNullable(committed.get(partition))
                .map(OffsetAndMetadata::offset)
                .orElse(first));
    return positions;
  }

  /**
   * Sets a group's committed offsets. The group must have no running member. {@link
   * Progress#movedTo} decides which parts of each offset's metadata are kept.
   */
  void move(String group, Map<TopicPartition, Long> offsets) {
    if (offsets.isEmpty()) {
      return;
    }
    Map<TopicPartition, OffsetAndMetadata> before = committed(group);
    Map<TopicPartition, OffsetAndMetadata> moved = new HashMap<>();
    long now = System.currentTimeMillis();
    offsets.forEach(
        (partition, offset) ->
            moved.put(
                partition,
                new OffsetAndMetadata(
                    offset, Progress.of(before.get(partition)).movedTo(offset, now))));
    try {
      await(admin.alterConsumerGroupOffsets(group, moved).all());
    } catch (UnknownMemberIdException e) {
      throw new CommandException(
          Exit.REFUSED,
          "the group %s has members. Stop all instances, and after a crash wait a minute"
              .formatted(group),
          e);
    }
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
