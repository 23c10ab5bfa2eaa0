package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.apache.kafka.common.header.Header;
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
 * The third stage of a roll-up (see the package comment). Each {@link Accumulator} has only a part
 * of a {@linkplain RollUp.Group group}'s events, and this merges the parts, so that more tasks do
 * not make more entries. It flushes once every accumulator has flushed. A {@link Progress} follows
 * in the same partition, and tells the {@link Sender} that everything before that time is out.
 */
final class Merger extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
  private static final String MERGED = "merged";

  /** The name of the store behind {@link #flushes}. */
  private static final String FLUSHES = "flushes";

  private final int tasks;
  private @Nullable OpenRollUps open;
  private Progress reported = Progress.NONE;

  Merger(int tasks) {
    this.tasks = tasks;
  }

  static List<StoreBuilder<?>> stores() {
    return List.of(
        OpenRollUps.store(MERGED),
        Stores.keyValueStoreBuilder(
            Stores.inMemoryKeyValueStore(FLUSHES), Serdes.String(), Serdes.String()));
  }

  @Override
  public void init(ProcessorContext<byte[], byte[]> context) {
    super.init(context);
    open =
        new OpenRollUps(
            context.getStateStore(MERGED),
            (group, rollUp) ->
                forward(
                    RollUp.decode(rollUp).json(RollUp.Group.decode(group)), new RecordHeaders()));
    reported = Progress.NONE;
    context.schedule(OpenRollUps.TICK, PunctuationType.WALL_CLOCK_TIME, this::tick);
  }

  /** The last progress of each accumulator, by its number, and the {@link ViewReach}. */
  private KeyValueStore<String, String> flushes() {
    return context().getStateStore(FLUSHES);
  }

  @Override
  public void process(Record<byte[], byte[]> record) {
    Header from = record.headers().lastHeader(Progress.HEADER);
    if (from == null) {
      Objects.requireNonNull(open).add(record.key(), record.value());
    } else {
      String sender = new String(from.value(), UTF_8);
      String json = new String(record.value(), UTF_8);
      if (sender.equals(ViewReach.SENDER)) {
        json = reach().merge(ViewReach.parse(json)).json();
      }
      flushes().put(sender, json);
      tick(context().currentSystemTimeMs());
    }
  }

  private ViewReach reach() {
    String json = flushes().get(ViewReach.SENDER);
    return json == null ? ViewReach.NONE : ViewReach.parse(json);
  }

  private void tick(long now) {
    List<Progress> all =
        IntStream.range(0, tasks)
            .mapToObj(task -> flushes().get(Integer.toString(task)))
            .map(json -> json == null ? Progress.NONE : Progress.parse(json))
            .toList();
    // All parts have arrived only up to the time that the slowest accumulator has flushed.
    long due = all.stream().mapToLong(Progress::until).min().orElseThrow();
    // Each merger passes on only the counts of the accumulator with its number, so none counts
    // twice.
    Progress progress =
        new Progress(
                Objects.requireNonNull(open).flush(due, now),
                all.get(context().taskId().partition()).counts(),
                all.stream().mapToLong(Progress::ahead).max().orElseThrow())
            .with(reach());
    if (!progress.equals(reported)) {
      forward(
          progress.json().getBytes(UTF_8), new RecordHeaders().add(Progress.HEADER, new byte[0]));
      reported = progress;
    }
  }

  private void forward(byte[] value, Headers headers) {
    // RollUpJob writes each record to the partition that its key names, so this task's roll-ups and
    // its progress stay in order.
    byte[] partition = Integer.toString(context().taskId().partition()).getBytes(UTF_8);
    context().forward(new Record<>(partition, value, context().currentSystemTimeMs(), headers));
  }
}
