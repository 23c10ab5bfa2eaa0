package io.parley.kafka;

import io.parley.app.view.rows.Bytes;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/**
 * The ids that one task has seen. It remembers each for at least a stated time after its record has
 * reached Kafka, and for about twice that at most.
 *
 * <p>No clock of Kafka Streams would do. One event from the far future moves the stream time past
 * all ids, and by the wall clock an outage would expire them while their repeats wait in the topic.
 * So ids belong to numbered <b>epochs</b>, each of which is one window of the store. A lookup reads
 * the present epoch and the one before it. The next begins once the {@link Watermark} has passed
 * the start of the present one by the stated time, because all repeats of the older one are then
 * read.
 */
final class SeenIds {
  private static final String STORE = "ids";
  private static final String EPOCH = "epoch";

  /** An epoch's length on the store's time axis, which has nothing to do with real time. */
  private static final Duration WINDOW = Duration.ofHours(1);

  /** An instance that lacks the local store still finds all ids after an outage of this length. */
  private static final Duration OUTAGE = Duration.ofDays(7);

  private final WindowStore<byte[], Integer> ids;
  private final KeyValueStore<String, byte[]> state;

  /** The number of the present epoch. It begins at 1, so that the one before it is not negative. */
  private long epoch = 1;

  /** When the present epoch began, in milliseconds of the wall clock; 0 before the first tick. */
  private long begun;

  SeenIds(ProcessorContext<?, ?> context, KeyValueStore<String, byte[]> state) {
    this.ids = context.getStateStore(STORE);
    this.state = state;
    byte[] stored = state.get(EPOCH);
    if (stored != null) {
      Bytes.Reader in = new Bytes.Reader(stored);
      epoch = in.natural();
      begun = in.natural();
    }
  }

  static StoreBuilder<?> store(Duration repeats) {
    String kept = Long.toString(retention(repeats));
    return Stores.windowStoreBuilder(
            Stores.persistentWindowStore(STORE, WINDOW.multipliedBy(2), WINDOW, false),
            Serdes.ByteArray(),
            Serdes.Integer())
        .withLoggingEnabled(Map.of("retention.ms", kept, "cleanup.policy", "delete"));
  }

  private static long retention(Duration repeats) {
    return repeats.multipliedBy(2).plus(OUTAGE).toMillis();
  }

  /**
   * Kafka Streams sets the retention of a changelog only when it creates that. After a longer
   * {@code parley.repeats}, a task that moves would forget ids.
   */
  static void extendRetention(Settings settings, Broker broker) {
    String topic = settings.application + "-" + STORE + "-changelog";
    if (!broker.topics().contains(topic)) {
      return;
    }
    long wanted = retention(settings.repeats);
    long kept = Long.parseLong(broker.setting(topic, "retention.ms"));
    if (kept < 0 || kept >= wanted) {
      return;
    }
    try {
      broker.alter(topic, "retention.ms", Long.toString(wanted));
    } catch (AuthorizationException | PolicyViolationException e) {
      // A retention that lacks only the allowance for an outage may be the operator's choice.
      if (kept < wanted - OUTAGE.toMillis()) {
        throw new CommandException(
            Exit.REFUSED,
            "the topic %s keeps ids for less time than parley.repeats needs, and the program may not alter it. Set its retention.ms to %s"
                .formatted(topic, wanted),
            e);
      }
    }
  }

  /**
   * Remembers an id with the hash of its content, unless it is known. Returns the hash that it was
   * first seen with, or null if it is new.
   */
  @Nullable Integer add(byte[] id, int content) {
    Integer before = ids.fetch(id, epoch * WINDOW.toMillis());
    if (before == null) {
      before = ids.fetch(id, (epoch - 1) * WINDOW.toMillis());
    }
    if (before == null) {
      ids.put(id, content, epoch * WINDOW.toMillis());
    }
    return before;
  }

  /**
   * Begins the next epoch if it is due, which forgets the ids of the epoch before the present one.
   * The very first call only notes the start of epoch 1.
   */
  void expire(long watermark, long now, Duration repeats) {
    if (begun == 0 || watermark - begun > repeats.toMillis()) {
      epoch += begun == 0 ? 0 : 1;
      begun = now;
      state.put(EPOCH, new Bytes.Writer().natural(epoch).natural(begun).toBytes());
    }
  }
}
