package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.rows.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.jspecify.annotations.Nullable;

/**
 * Drops repeats, adds events up, and flushes the roll-ups to their topic. Its stores, its offsets
 * and its output commit in one transaction, so a crash neither loses nor doubles anything.
 *
 * <p>No window ever closes. A <b>flush</b> takes the roll-ups out of the store, and a later event
 * of the same window begins a further one. A flush is due whenever the {@link Watermark} passes a
 * multiple of the interval, so an idle partition flushes too, and a backlog is not cut into many
 * parts. A {@link Progress} follows it in the same partition, and tells the {@link Sender} that
 * everything before that time is out.
 *
 * <p>It also remembers the last offset from each partition of the input, because Kafka's own
 * offsets can be reset or expire. A record that it has had is skipped, however old its id is.
 */
final class Accumulator extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
  private static final String OPEN = "open";
  private static final String STATE = "state";
  private static final String INPUT = "input/";
  private static final Duration TICK = Duration.ofMillis(500);
  private static final long REPORT_MILLIS = 10_000;

  /** A flush takes several ticks, so that no transaction times out. */
  private static final int TICK_ROLL_UPS = 5000;

  private final Settings settings;
  private final LongSupplier watermark;
  private @Nullable Task task;

  Accumulator(Settings settings, LongSupplier watermark) {
    this.settings = settings;
    this.watermark = watermark;
  }

  static List<StoreBuilder<?>> stores(Settings settings) {
    return List.of(
        SeenIds.store(settings.repeats),
        Stores.keyValueStoreBuilder(
                Stores.persistentKeyValueStore(OPEN), Serdes.ByteArray(), Serdes.ByteArray())
            .withCachingEnabled(),
        Stores.keyValueStoreBuilder(
                Stores.persistentKeyValueStore(STATE), Serdes.String(), Serdes.ByteArray())
            .withCachingEnabled());
  }

  @Override
  public void init(ProcessorContext<byte[], byte[]> context) {
    super.init(context);
    task = new Task();
    context.schedule(TICK, PunctuationType.WALL_CLOCK_TIME, task::tick);
  }

  @Override
  public void process(Record<byte[], byte[]> record) {
    Objects.requireNonNull(task).take(record);
  }

  /** Kafka Streams begins a new one after each aborted transaction. */
  private final class Task {
    private final KeyValueStore<byte[], byte[]> open = context().getStateStore(OPEN);
    private final KeyValueStore<String, byte[]> state = context().getStateStore(STATE);
    private final SeenIds ids = new SeenIds(context(), state);
    private final byte[] partition =
        Integer.toString(context().taskId().partition()).getBytes(UTF_8);
    private Progress reported = Progress.NONE;
    private long reportedAt;

    /** The time of the last flush, and the group at which it continues if it is under way. */
    private long flushing;

    private byte @Nullable [] next;

    void take(Record<byte[], byte[]> record) {
      Bytes.Reader in = new Bytes.Reader(record.value());
      String topicId = in.name();
      Place place = new Place(in.name(), in.count(), in.natural());
      String input = INPUT + topicId + "/" + place.partition();
      byte[] stored = state.get(input);
      Bytes.Reader before = stored == null ? null : new Bytes.Reader(stored);
      if (before != null && place.offset() <= before.natural()) {
        return;
      }
      Counts outcome = Counts.DEAD_LETTER;
      if (record.headers().lastHeader(Place.REASON) == null) {
        outcome = count(in, place);
      } else {
        context().forward(record.withKey(in.bytes()).withValue(in.bytes()));
      }
      Counts all = before == null ? outcome : outcome.plus(Counts.read(before));
      state.put(input, all.write(new Bytes.Writer().natural(place.offset())).toBytes());
    }

    private Counts count(Bytes.Reader in, Place place) {
      byte[] group = in.key().bytes();
      byte[] event = in.key().bytes();
      byte[] id = in.bytes();
      int content = (int) in.natural();
      Integer earlier = id == null ? null : ids.add(id, content);
      if (earlier == null) {
        add(group, event);
        return Counts.EVENT;
      }
      if (earlier == content) {
        return Counts.REPEAT;
      }
      emit(
          group,
          event,
          place.headers(
              new RecordHeaders(),
              "conflict: an earlier event has its id, with another time, field or value"));
      return Counts.DEAD_LETTER;
    }

    private void add(byte[] group, byte[] event) {
      byte[] stored = open.get(group);
      if (stored != null) {
        RollUp sum = RollUp.decode(stored);
        if (sum.add(RollUp.decode(event), group)) {
          open.put(group, sum.encode());
          return;
        }
        emit(group, stored, new RecordHeaders());
      }
      open.put(group, event);
    }

    private void emit(byte[] group, byte[] rollUp, Headers headers) {
      forward(RollUp.decode(rollUp).json(RollUp.Group.decode(group)), headers);
    }

    private void forward(byte[] value, Headers headers) {
      context().forward(new Record<>(partition, value, context().currentSystemTimeMs(), headers));
    }

    void tick(long now) {
      long read = watermark.getAsLong();
      ids.expire(read, now, settings.repeats);
      long due = read - read % settings.flush.toMillis();
      if (next != null || due != flushing) {
        flushing = next == null ? due : flushing;
        flush(now);
      }
      if (next == null
          && (flushing != reported.until() || Math.abs(now - reportedAt) >= REPORT_MILLIS)) {
        report(now);
      }
    }

    private void flush(long now) {
      List<KeyValue<byte[], byte[]>> found = new ArrayList<>();
      try (var all = open.range(next, null)) {
        while (all.hasNext() && found.size() < TICK_ROLL_UPS) {
          found.add(all.next());
        }
        next = all.hasNext() ? all.next().key : null;
      }
      for (KeyValue<byte[], byte[]> one : found) {
        long start = TimeUnit.MICROSECONDS.toMillis(RollUp.Group.decode(one.key).start());
        // A window that has only just begun would get a needless part.
        if (start < flushing || start > now) {
          emit(one.key, one.value, new RecordHeaders());
          open.put(one.key, null);
        }
      }
    }

    private void report(long now) {
      Counts counts = Counts.NONE;
      try (var inputs = state.prefixScan(INPUT, Serdes.String().serializer())) {
        while (inputs.hasNext()) {
          Bytes.Reader in = new Bytes.Reader(inputs.next().value);
          var unusedOffset = in.natural();
          counts = counts.plus(Counts.read(in));
        }
      }
      Progress progress = new Progress(flushing, counts, 0, null);
      if (!progress.equals(reported)) {
        forward(
            progress.json().getBytes(UTF_8), new RecordHeaders().add(Progress.HEADER, new byte[0]));
      }
      reported = progress;
      reportedAt = now;
    }
  }
}
