package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.Remarks;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.rows.Bytes;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Reads each record by the view, and passes it to the {@link Accumulator} of its id. It keeps no
 * state, so the topics may get more partitions.
 *
 * <p>What it passes on begins with the topic's id and the record's place. An event continues with
 * its group, its roll-up, its id and a hash of its content. A dead letter has its reason in a
 * header, and continues with the record's key and value.
 */
final class EventMapper extends ContextualProcessor<byte[], byte[], byte[], byte[]> {
  private static final int ID_BYTES = 16;

  private record Version(ViewDefinition view, EntryReader reader) {}

  private final NavigableMap<String, Version> versions = new TreeMap<>();
  private final Settings settings;
  private final Map<String, String> topicIds;
  private final RecordReader records;
  private final boolean readsKeys;

  EventMapper(Settings settings, Map<String, String> topicIds) {
    this.settings = settings;
    this.topicIds = topicIds;
    this.records = new RecordReader(settings);
    this.readsKeys = settings.views.values().stream().anyMatch(view -> view.key() == null);
    settings.views.forEach(
        (from, view) -> versions.put(from, new Version(view, records.readerOf(view))));
  }

  @Override
  public void process(Record<byte[], byte[]> record) {
    RecordMetadata at = context().recordMetadata().orElseThrow();
    Place place = new Place(at.topic(), at.partition(), at.offset());
    Optional<Record<byte[], byte[]>> next;
    try {
      next = event(record, place);
    } catch (IllegalArgumentException e) {
      byte[] letter =
          begin(place)
              .bytes(Place.limitedKey(record.key()))
              .bytes(Place.limited(record.value()))
              .toBytes();
      next =
          Optional.of(
              new Record<>(
                  place.toString().getBytes(UTF_8),
                  letter,
                  context().currentSystemTimeMs(),
                  place.headers(record.headers(), String.valueOf(e.getMessage()))));
    }
    next.ifPresent(context()::forward);
  }

  /** A short id stays as it is, because numbered ids then lie together in the store. */
  private static byte[] shortened(Identity identity) {
    Bytes.Writer whole = new Bytes.Writer().text(identity.source()).text(identity.id());
    byte[] bytes = whole.toBytes();
    return bytes.length < ID_BYTES ? bytes : whole.toHash(ID_BYTES).bytes();
  }

  private Bytes.Writer begin(Place place) {
    return new Bytes.Writer(256)
        .text(topicIds.get(place.topic()))
        .text(place.topic())
        .natural(place.partition())
        .natural(place.offset());
  }

  /** Empty if the view skips it. */
  private Optional<Record<byte[], byte[]>> event(Record<byte[], byte[]> record, Place place) {
    NewEntry event =
        records.read(
            readsKeys ? RecordReader.keyOf(record.key()) : null, record.value(), record.headers());
    Entry entry = RecordReader.stamped(event, record.timestamp());
    Version version = versions.lastEntry().getValue();
    Remarks remarks = new Remarks();
    Reading reading = version.reader().read(entry, remarks).orElse(null);
    if (versions.size() > 1) {
      long time = reading == null ? remarks.skipped().orElseThrow() : reading.time();
      Map.Entry<String, Version> ofPeriod =
          versions.floorEntry(version.view().periodAt(time).name());
      if (!ofPeriod.getKey().equals(versions.lastKey())) {
        version = ofPeriod.getValue();
        reading = version.reader().read(entry, remarks).orElse(null);
      }
    }
    if (reading == null) {
      Remarks.Lack lack = remarks.lack();
      if (lack != null) {
        // A node warns of such entries at a closing, but it never sees this one.
        throw new InvalidInputException(
            "it lacks %s, which the view's conditions read".formatted(lack.member()));
      }
      return Optional.empty();
    }
    return Optional.of(encode(version.view(), reading, records.identityOf(event, reading), place));
  }

  private Record<byte[], byte[]> encode(
      ViewDefinition view, Reading reading, @Nullable Identity identity, Place place) {
    byte[] id = identity == null ? null : shortened(identity);
    RollUp.Group group = RollUp.Group.of(view, settings.window, reading);
    int content =
        Objects.hash(
            view.time() == null ? 0 : reading.time(),
            reading.key(),
            group.fields(),
            reading.values());
    byte[] value =
        begin(place)
            .bytes(group.encode())
            .bytes(RollUp.of(view, reading, place).encode())
            .bytes(id)
            .natural(Integer.toUnsignedLong(content))
            .toBytes();
    // A record that is read again must reach the same task.
    byte[] key =
        id != null
            ? id
            : Objects.requireNonNullElseGet(reading.key(), place::toString).getBytes(UTF_8);
    // Retention in our own topics goes by this timestamp, so it cannot be that of an old event.
    return new Record<>(key, value, context().currentSystemTimeMs());
  }
}
