package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.cli.support.CommandException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.AutoOffsetReset;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** Runs the Kafka Streams application that turns the topics into roll-ups and dead letters. */
final class RollUpJob implements AutoCloseable {
  static final String EVENTS = "events";
  private static final String PARTS = "parts";

  /** The settings of Kafka Streams that apply unless the user's file has others. */
  static final Map<String, String> DEFAULTS =
      Map.of(
          "max.task.idle.ms",
          "-1",
          "statestore.uncommitted.max.bytes",
          "16777216",
          "commit.interval.ms",
          "1000",
          "transaction.timeout.ms",
          "30000",
          "statestore.cache.max.bytes",
          "33554432",
          "batch.size",
          "131072",
          "compression.type",
          "lz4",
          "enable.transactional.statestores",
          "true");

  private final KafkaStreams streams;
  private @Nullable FileChannel lock;

  /**
   * @param generation the id of the topic {@link Settings#eventsById}. It names the folder of the
   *     local state, so that an application that was reset does not find its old stores
   * @param fail is told of a failure that a retry cannot cure
   */
  RollUpJob(Settings settings, Topology topology, String generation, Consumer<Throwable> fail) {
    Map<String, Object> config = settings.kafka();
    DEFAULTS.forEach(config::putIfAbsent);
    config.put("processing.guarantee", StreamsConfig.EXACTLY_ONCE_V2);
    Object folder =
        config.getOrDefault(
            "state.dir", Path.of(System.getProperty("java.io.tmpdir"), "parley-kafka"));
    config.put("state.dir", claim(Path.of(folder.toString(), generation)).toString());
    streams = new KafkaStreams(topology, new StreamsConfig(config), new Clients());
    streams.setUncaughtExceptionHandler(
        failure -> {
          if (Broker.isTemporary(failure)) {
            return StreamThreadExceptionResponse.REPLACE_THREAD;
          }
          fail.accept(failure);
          return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
    streams.start();
  }

  /** Instances on one machine share their settings, but each needs a folder of its own. */
  private Path claim(Path parent) {
    try {
      for (int copy = 1; ; copy++) {
        Path folder = Files.createDirectories(parent.resolve("copy-" + copy));
        lock =
            FileChannel.open(
                folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() != null) {
          return folder;
        }
        lock.close();
      }
    } catch (IOException e) {
      throw CommandException.file(parent, e);
    }
  }

  @SuppressWarnings("removal") // A partitioner must still implement the method that is deprecated.
  static Topology topology(
      Settings settings, Sources sources, int partitions, LongSupplier watermark) {
    var bytes = Serdes.ByteArray();
    StreamsBuilder builder = new StreamsBuilder();
    Set<Integer> all = IntStream.range(0, partitions).boxed().collect(Collectors.toSet());
    // If a source has its own reset policy, Kafka Streams gives its consumer none. The consumer
    // then throws when its next records were deleted, which Clients turns into a stop.
    // The extractor replaces a missing timestamp, which Kafka Streams would not process.
    var mapped =
        builder.stream(
                settings.topics,
                Consumed.with(bytes, bytes)
                    .withOffsetResetPolicy(AutoOffsetReset.earliest())
                    .withTimestampExtractor(
                        (record, last) ->
                            record.timestamp() < 0
                                ? System.currentTimeMillis()
                                : record.timestamp()))
            .process(() -> new EventMapper(settings, sources));
    // A reach bypasses the accumulators, which have no use for it. It names the mergers' topic in
    // full, since joining the two streams would join their tasks too.
    mapped
        .filter((key, value) -> key == null)
        .to(
            partsTopic(settings),
            Produced.with(bytes, bytes, (topic, key, value, count) -> Optional.of(Set.of(0))));
    var results =
        mapped
            .filter((key, value) -> key != null)
            .repartition(
                Repartitioned.with(bytes, bytes)
                    .withName(EVENTS)
                    .withNumberOfPartitions(partitions))
            .process(
                () -> new Accumulator(settings, sources, watermark),
                added(builder, Accumulator.stores(settings)));
    var letters = results.process(() -> deadLetters(true));
    letters.to(settings.deadLetters(), Produced.with(bytes, bytes));
    // A placeholder commits before its task's next progress, and so reaches the sender before that.
    letters.process(RollUpJob::placeholders).to(settings.rollUps(), toPartitionInKey());
    results
        .process(() -> deadLetters(false))
        // A progress, which alone has an empty key, goes to all mergers. The rest goes by its key.
        .repartition(
            Repartitioned.with(bytes, bytes)
                .withName(PARTS)
                .withNumberOfPartitions(partitions)
                .withStreamPartitioner(
                    (topic, key, value, count) -> Optional.of(all).filter(any -> key.length == 0)))
        .process(() -> new Merger(partitions), added(builder, Merger.stores()))
        .to(settings.rollUps(), toPartitionInKey());
    return builder.build();
  }

  @SuppressWarnings("removal") // As above.
  private static Produced<byte[], byte[]> toPartitionInKey() {
    return Produced.with(
        Serdes.ByteArray(),
        Serdes.ByteArray(),
        (topic, key, value, count) -> Optional.of(Set.of(Integer.valueOf(new String(key, UTF_8)))));
  }

  private static ContextualProcessor<byte[], byte[], byte[], byte[]> placeholders() {
    return new ContextualProcessor<>() {
      @Override
      public void process(Record<byte[], byte[]> letter) {
        context()
            .forward(
                new Record<>(
                    Integer.toString(context().taskId().partition()).getBytes(UTF_8),
                    DeadLetter.amongRollUps(letter.headers()),
                    context().currentSystemTimeMs(),
                    new RecordHeaders().add(letter.headers().lastHeader(DeadLetter.RECORD))));
      }
    };
  }

  /** The topics that Kafka Streams makes itself. */
  static Stream<String> stateTopics(Settings settings) {
    Stream<String> changelogs =
        Stream.concat(Accumulator.stores(settings).stream(), Merger.stores().stream())
            .map(store -> settings.application + "-" + store.name() + "-changelog");
    return Stream.concat(changelogs, Stream.of(partsTopic(settings)));
  }

  private static String partsTopic(Settings settings) {
    return settings.application + "-" + PARTS + "-repartition";
  }

  private static String[] added(StreamsBuilder builder, List<StoreBuilder<?>> stores) {
    stores.forEach(builder::addStateStore);
    return stores.stream().map(StoreBuilder::name).toArray(String[]::new);
  }

  /** Passes only the dead letters, or only the other records. */
  private static ContextualProcessor<byte[], byte[], byte[], byte[]> deadLetters(boolean wanted) {
    return new ContextualProcessor<>() {
      @Override
      public void process(Record<byte[], byte[]> record) {
        if (wanted == (record.headers().lastHeader(DeadLetter.REASON) != null)) {
          context().forward(record);
        }
      }
    };
  }

  @Override
  public void close() {
    streams.close(
        CloseOptions.timeout(Duration.ofSeconds(20))
            .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP));
    IOUtils.closeQuietly(lock);
  }
}
