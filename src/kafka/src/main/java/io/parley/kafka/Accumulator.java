package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.rows.Bytes;
import java.util.List;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;

/**
 * The second stage of a roll-up (see the package comment). It gets the events whose ids belong to
 * its Kafka Streams task, drops the repeats among them, and adds the others up into {@link
 * RollUp}s. Its stores, its offsets and its output commit in one transaction, so a crash neither
 * loses nor doubles anything.
 *
 * <p>It flushes its sums to the {@link Merger}s whenever the {@link Watermark} passes a multiple of
 * {@code parley.flush}. So an idle partition flushes too, and a backlog is not cut into many parts.
 * Each merger then gets this task's {@link Progress}.
 *
 * <p>It also remembers the last offset from each partition of the input, because Kafka's own
 * offsets can be reset or expire. A record that it has already processed is skipped, even if its id
 * is long forgotten. Likewise, it remembers for ever which {@link DeadLetter}s were mended.
 */
final class Accumulator extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
  private static final String OPEN = "open";
  private static final String STATE = "state";

  /**
   * Begins the keys in {@link #STATE} that hold, for each input partition, the last offset that was
   * processed and then the {@link Counts} so far.
   */
  private static final String INPUT = "input/";

  /** Begins the keys that hold the content hash of each mended dead letter, by its place. */
  private static final String MENDED = "mended/";

  private static final String AHEAD = "ahead";

  /** How often changed counts are reported between two flushes. */
  private static final long REPORT_MILLIS = 10_000;

  private final Settings settings;
  private final Sources sources;
  private final LongSupplier watermark;
  private @Nullable Task task;

  Accumulator(Settings settings, Sources sources, LongSupplier watermark) {
    this.settings = settings;
    this.sources = sources;
    this.watermark = watermark;
  }

  static List<StoreBuilder<?>> stores(Settings settings) {
    return List.of(
        SeenIds.store(settings.repeats),
        OpenRollUps.store(OPEN),
        Stores.keyValueStoreBuilder(
                Stores.persistentKeyValueStore(STATE), Serdes.String(), Serdes.ByteArray())
            .withCachingEnabled());
  }

  @Override
  public void init(ProcessorContext<byte[], byte[]> context) {
    super.init(context);
    task = new Task();
    context.schedule(OpenRollUps.TICK, PunctuationType.WALL_CLOCK_TIME, task::tick);
  }

  @Override
  public void process(Record<byte[], byte[]> record) {
    Objects.requireNonNull(task).take(record);
  }

  /**
   * The state of one run of the task. Kafka Streams initializes the processor again after each
   * aborted transaction, which discards this.
   */
  private final class Task {
    private final OpenRollUps open =
        new OpenRollUps(
            context().getStateStore(OPEN),
            (group, part) -> forward(group, part, new RecordHeaders()));
    private final KeyValueStore<String, byte[]> state = context().getStateStore(STATE);
    private final SeenIds ids = new SeenIds(context(), state);
    private final byte[] partition =
        Integer.toString(context().taskId().partition()).getBytes(UTF_8);
    private Progress reported = Progress.NONE;
    private long reportedAt;

    /** See {@link Progress#ahead}. */
    private long ahead = Objects.requireNonNullElse(number(AHEAD), 0L);

    /** Processes one record in the format that {@link EventMapper} describes. */
    void take(Record<byte[], byte[]> record) {
      Bytes.Reader in = new Bytes.Reader(record.value());
      String topicId = in.name();
      Place place = sources.within(topicId, new Place(in.name(), in.count(), in.natural()));
      String input = INPUT + topicId + "/" + place.partition();
      byte[] stored = state.get(input);
      Bytes.Reader before = stored == null ? null : new Bytes.Reader(stored);
      if (before != null && place.offset() <= before.natural()) {
        return;
      }
      Counts outcome = Counts.DEAD_LETTER;
      if (record.headers().lastHeader(DeadLetter.REASON) == null) {
        outcome = count(in, place, DeadLetter.placeIn(record.headers()).orElse(null));
      } else {
        // The mapper could not read this record. Its original key and value are restored.
        context().forward(record.withKey(in.bytes()).withValue(in.bytes()));
      }
      Counts all = before == null ? outcome : outcome.plus(Counts.read(before));
      state.put(input, all.write(new Bytes.Writer().natural(place.offset())).toBytes());
    }

    /**
     * Adds an event up, unless it is a repeat. A repeat with other content is a conflict, and
     * becomes a dead letter.
     */
    private Counts count(Bytes.Reader in, Place place, @Nullable Place mended) {
      byte[] group = in.key().bytes();
      byte[] event = in.key().bytes();
      byte[] id = in.bytes();
      int content = (int) in.natural();
      Integer earlier = mended == null ? null : addMended(mended, content);
      if (earlier == null && id != null) {
        earlier = ids.add(id, content);
      }
      if (earlier == null) {
        open.add(group, event);
        noteWindow(RollUp.Group.startMillis(group));
        return Counts.EVENT;
      }
      if (earlier == content) {
        return Counts.REPEAT;
      }
      // The original record is not available here, so the letter holds the event as a roll-up.
      RollUp single = RollUp.decode(event);
      forward(
          new byte[0],
          single.json(RollUp.Group.decode(group)),
          DeadLetter.headers(
              new RecordHeaders(),
              Objects.requireNonNullElse(mended, place),
              DeadLetter.CONFLICT
                  + "an earlier event has its id or mends the same dead letter, with another key, time, field or value",
              single.last()));
      return Counts.DEAD_LETTER;
    }

    /**
     * Records that a dead letter was mended, and returns the content hash of an earlier mending, or
     * null. Unlike ids, these never expire, because the command {@code retry} sends old letters
     * again.
     */
    private @Nullable Integer addMended(Place first, int content) {
      Long earlier = number(MENDED + first);
      if (earlier != null) {
        return earlier.intValue();
      }
      state.put(MENDED + first, new Bytes.Writer().fixed(content).toBytes());
      return null;
    }

    /**
     * Remembers the latest future window that has an event. {@link Binding} refuses a new view for
     * such a period, because the event was already added up with the old one.
     */
    private void noteWindow(long start) {
      if (start > ahead && start > context().currentSystemTimeMs()) {
        ahead = start;
        state.put(AHEAD, new Bytes.Writer().fixed(start).toBytes());
      }
    }

    private @Nullable Long number(String name) {
      byte[] stored = state.get(name);
      return stored == null ? null : new Bytes.Reader(stored).fixed();
    }

    private void forward(byte[] key, byte[] value, Headers headers) {
      context().forward(new Record<>(key, value, context().currentSystemTimeMs(), headers));
    }

    void tick(long now) {
      long read = watermark.getAsLong();
      ids.expire(read, now, settings.repeats);
      // The watermark is rounded down, so that it starts only one flush in each interval.
      long flushed = open.flush(read - read % settings.flush.toMillis(), now);
      if (flushed != reported.until()
          || ahead != reported.ahead()
          || Math.abs(now - reportedAt) >= REPORT_MILLIS) {
        report(flushed, now);
      }
    }

    private void report(long flushed, long now) {
      Counts counts = Counts.NONE;
      try (var inputs = state.prefixScan(INPUT, Serdes.String().serializer())) {
        while (inputs.hasNext()) {
          Bytes.Reader in = new Bytes.Reader(inputs.next().value);
          var unusedOffset = in.natural();
          counts = counts.plus(Counts.read(in));
        }
      }
      Progress progress = new Progress(flushed, counts, ahead);
      // The empty key makes RollUpJob's partitioner send the progress to every merger.
      if (!progress.equals(reported)) {
        forward(
            new byte[0],
            progress.json().getBytes(UTF_8),
            new RecordHeaders().add(Progress.HEADER, partition));
      }
      reported = progress;
      reportedAt = now;
    }
  }
}
