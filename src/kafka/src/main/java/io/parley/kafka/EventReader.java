package io.parley.kafka;

import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Period;
import io.parley.app.view.Reading;
import io.parley.app.view.Remarks;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Extracts an event's time, key, fields and values from a record, for a {@link RollUp}. If the
 * settings have several views, it uses the one for the event's period.
 */
final class EventReader {
  record Event(ViewDefinition view, Reading reading, @Nullable Identity identity) {}

  private record Version(String from, ViewDefinition view, EntryReader reader) {}

  private final NavigableMap<String, Version> versions = new TreeMap<>();
  private final RecordReader records;
  private final boolean readsKeys;
  private final Consumer<ViewReach> reached;

  /** For each view, the end of the latest period that {@link #reached} was told of. */
  private final Map<String, Long> ends = new HashMap<>();

  EventReader(Settings settings) {
    this(settings, any -> {});
  }

  /**
   * Creates a reader that reports how far its views have read.
   *
   * @param reached is told whenever a view reads or skips an event of a later period than before
   */
  EventReader(Settings settings, Consumer<ViewReach> reached) {
    this.reached = reached;
    this.records = new RecordReader(settings);
    this.readsKeys = settings.views.values().stream().anyMatch(view -> view.key() == null);
    settings.views.forEach(
        (from, view) -> versions.put(from, new Version(from, view, records.readerOf(view))));
  }

  /**
   * Reads a record. The result is empty if the view's conditions skip it.
   *
   * @param millis the event's time in a view that has none
   * @throws IllegalArgumentException with the reason why it is a dead letter
   */
  Optional<Event> read(
      byte @Nullable [] key, byte @Nullable [] value, Headers headers, long millis) {
    NewEntry event = records.read(readsKeys ? RecordReader.keyOf(key) : null, value, headers);
    Entry entry = RecordReader.stamped(event, millis);
    Version version = versions.lastEntry().getValue();
    Remarks remarks = new Remarks();
    Reading reading = version.reader().read(entry, remarks).orElse(null);
    // All views read the time in the same way (Settings checks that), so the reading by the latest
    // one tells the event's period, even if its conditions skip the event. If an earlier view
    // applies to that period, the event is read again. Names of periods sort in order of time.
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
        // A node would warn of such an event when it closes the period. A skipped event never
        // reaches a node, so it becomes a dead letter instead of vanishing.
        throw new InvalidInputException(
            "it lacks %s, which the view's conditions read".formatted(lack.member()));
      }
      if (remarks.skipped().isPresent()) {
        note(version, remarks.skipped().getAsLong());
      }
      return Optional.empty();
    }
    // This throws for a dead letter. That is not noted, because a retry reads it with the new view.
    Identity identity = records.identityOf(event, reading);
    note(version, reading.time());
    return Optional.of(new Event(version.view(), reading, identity));
  }

  private void note(Version version, long time) {
    Long end = ends.get(version.from());
    if ((end == null || time >= end) && version.view().period() != null) {
      Period period = version.view().periodAt(time);
      ends.put(version.from(), period.end());
      reached.accept(ViewReach.of(version.from(), period.name()));
    }
  }

  boolean isReadable(ConsumerRecord<byte[], byte[]> record) {
    try {
      var _ = read(record.key(), record.value(), record.headers(), record.timestamp());
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /** The time of a dead letter's event, or null if that is unreadable too. */
  @Nullable Instant timeOf(byte @Nullable [] value, Headers headers, long millis) {
    Version version = versions.lastEntry().getValue();
    if (version.view().time() == null) {
      return EventTime.instant(RecordReader.micros(millis));
    }
    Entry entry;
    try {
      entry = RecordReader.stamped(records.read(null, value, headers), millis);
    } catch (IllegalArgumentException e) {
      return null;
    }
    Remarks remarks = new Remarks();
    Reading reading = version.reader().read(entry, remarks).orElse(null);
    if (reading != null) {
      return EntryReader.isUndated(version.view(), reading)
          ? null
          : EventTime.instant(reading.time());
    }
    Remarks.Lack lack = remarks.lack();
    OptionalLong time = lack == null ? remarks.skipped() : lack.time();
    return time.isPresent() ? EventTime.instant(time.getAsLong()) : null;
  }
}
