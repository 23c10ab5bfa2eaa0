package io.parley.kafka;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import io.parley.kafka.UsageEvents.Sum;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * The baseline of {@link KafkaBenchmark}, written for {@link UsageEvents} alone. It partitions them
 * by id, and the changelog of each task's sums is its output. It does not merge those, expire ids
 * or keep dead letters, all of which saves it work.
 */
public final class PlainJob implements Processor<String, byte[], Void, Void> {
  record Event(
      String id, String time, String customer, String model, long tokens, BigDecimal cost) {}

  private static final ObjectReader JSON = new ObjectMapper().readerFor(Event.class);

  private KeyValueStore<String, byte[]> ids;
  private KeyValueStore<String, byte[]> sums;

  /** Takes a file of Kafka's settings, and the topic. */
  public static void main(String[] args) throws IOException {
    var text = Serdes.String();
    var bytes = Serdes.ByteArray();
    StreamsBuilder builder = new StreamsBuilder();
    for (String name : List.of("ids", "sums")) {
      var store = Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(name), text, bytes);
      builder.addStateStore(name.equals("sums") ? store.withCachingEnabled() : store);
    }
    builder.stream(args[1], Consumed.with(bytes, bytes))
        .flatMap((key, json) -> parse(json))
        .repartition(Repartitioned.with(text, bytes).withName(RollUpJob.EVENTS))
        .process(PlainJob::new, "ids", "sums");
    new KafkaStreams(builder.build(), Utils.loadProps(args[0])).start();
  }

  private static List<KeyValue<String, byte[]>> parse(byte[] json) {
    try {
      Event event = JSON.readValue(json);
      long hour = Instant.parse(event.time()).getEpochSecond() / 3600;
      long cents = event.cost().movePointRight(2).longValueExact();
      byte[] group = Utils.utf8(hour + "/" + event.customer() + "/" + event.model());
      var out = ByteBuffer.allocate(16 + group.length).putLong(event.tokens()).putLong(cents);
      var pair = KeyValue.pair(event.id(), out.put(group).array());
      return event.id() == null ? List.of() : List.of(pair);
    } catch (IOException | DateTimeException e) {
      return List.of();
    }
  }

  @Override
  public void init(ProcessorContext<Void, Void> context) {
    ids = context.getStateStore("ids");
    sums = context.getStateStore("sums");
  }

  @Override
  public void process(Record<String, byte[]> record) {
    if (ids.putIfAbsent(record.key(), new byte[1]) == null) {
      ByteBuffer in = ByteBuffer.wrap(record.value());
      String group = Utils.utf8(in, 16, in.limit() - 16);
      Sum sum = new Sum(1, in.getLong(), in.getLong()).plus(decode(sums.get(group)));
      var out = ByteBuffer.allocate(24).putLong(sum.calls()).putLong(sum.tokens());
      sums.put(group, out.putLong(sum.cents()).array());
    }
  }

  static Sum decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored == null ? new byte[24] : stored);
    return new Sum(in.getLong(), in.getLong(), in.getLong());
  }
}
