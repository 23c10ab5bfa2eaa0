package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.statement.ProducerProgress;
import io.parley.app.statement.Records;
import io.parley.app.view.EntryReader;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Appends one poll's records of one partition to Parley, and computes the {@link Progress} that the
 * {@link Sender} then commits. It also collects the {@link DeadLetter}s. An instance is used once.
 *
 * <p>A record without an id of its own is numbered by its offset, under a source that names the
 * topic's id. Parley remembers such numbers for ever, so a record can be sent any number of times.
 * Parley takes a batch whole or not at all, so a refused batch is halved until the bad record is
 * alone.
 */
final class Delivery {
  /** Begins the source under which records are numbered. See {@link #numberOf}. */
  private static final String RECORDS = "kafka";

  /**
   * Begins the source of placeholders. It differs from {@link #RECORDS}, so that a mended record
   * does not conflict with its own placeholder.
   */
  private static final String PLACEHOLDERS = "kafka-dead-letter";

  private record Item(ConsumerRecord<byte[], byte[]> record, NewEntry entry) {}

  final List<ProducerRecord<byte[], byte[]>> deadLetters = new ArrayList<>();
  private final List<NewEntry> placeholders = new ArrayList<>();
  private final Settings settings;
  private final ParleyApi parley;
  private final Sources sources;
  private final CopyReader reader;
  private final Progress.Notes notes;
  private final long now;

  /** Whether entries take their keys from Kafka's records instead of from the payloads. */
  private final boolean hasRecordKeys;

  // The remaining fields accumulate the new Progress and its Notes, which describe them.
  private long until;
  private Counts counts;
  private long sent;
  private @Nullable String cursor;
  private long ahead;
  private ViewReach reach;
  private long unaccounted;
  private long encodedKeys;
  private long since;

  /**
   * @param now in milliseconds
   */
  Delivery(Settings settings, ParleyApi parley, Sources sources, Progress before, long now) {
    this.settings = settings;
    this.parley = parley;
    this.sources = sources;
    this.reader = new CopyReader(settings);
    this.notes = before.notesAt(now);
    this.now = now;
    this.hasRecordKeys =
        settings.key == null
            && settings.views.values().stream().allMatch(view -> view.key() == null);
    // After a change of parley.topics, the earlier flushes say nothing about the new topics. The
    // stream then counts as incomplete until a flush for a time after now arrives.
    boolean otherTopics = settings.rollsUp() && notes.areOfOtherTopics(settings);
    this.until = otherTopics ? 0 : before.until();
    this.since = otherTopics ? now : notes.since();
    this.counts = before.counts();
    this.sent = before.sent();
    this.cursor = before.cursor();
    this.ahead = before.ahead();
    this.reach = before.knownReach();
    this.unaccounted = notes.unaccounted();
    this.encodedKeys = notes.encodedKeys();
  }

  /**
   * Appends the records, and returns the new progress. Throws a {@link
   * ParleyApi.UnavailableException} if all of them must be tried again.
   */
  Progress send(List<ConsumerRecord<byte[], byte[]>> records, long watermark) {
    List<Item> items = new ArrayList<>();
    for (ConsumerRecord<byte[], byte[]> record : records) {
      if (settings.rollsUp() && record.headers().lastHeader(Progress.HEADER) != null) {
        Progress flushed = Progress.parse(new String(record.value(), UTF_8));
        until = flushed.until() > since ? flushed.until() : until;
        counts = flushed.counts();
        ahead = Math.max(ahead, flushed.ahead());
        reach = reach.merge(flushed.knownReach());
        continue;
      }
      try {
        items.add(new Item(record, settings.rollsUp() ? rollUp(record) : copy(record)));
      } catch (IllegalArgumentException e) {
        refuse(record, Encodings.explained(e, record.value()));
      }
    }
    if (!items.isEmpty()) {
      append(items);
    } else if (cursor != null) {
      // The progress must not advance if Parley has lost entries that it had confirmed, as after a
      // restore. With nothing to append, a read with the cursor checks that: it throws if the node
      // lacks those entries.
      var _ = parley.register(ProducerProgress.registerOf(settings.stream), cursor);
    }
    if (!placeholders.isEmpty()) {
      if (settings.placeholders) {
        appendPlaceholders(placeholders);
      } else {
        unaccounted = now;
      }
    }
    Marks marks =
        records.isEmpty() ? notes.marks() : notes.marks().with(now, records.get(0).offset());
    // A copy is complete up to the watermark, once that is known (not 0). Roll-ups are complete
    // only up to the last flush.
    return new Progress(
            settings.rollsUp() || watermark == 0 ? until : watermark,
            counts,
            sent,
            cursor,
            ahead,
            new Progress.Notes(unaccounted, encodedKeys, settings.topicsHash(), since, marks),
            null)
        .with(reach);
  }

  private NewEntry rollUp(ConsumerRecord<byte[], byte[]> record) {
    String key = Records.read(record.value(), json -> json.getString("key", ""));
    // A key from a payload may have characters that an entry's own key cannot.
    boolean valid = !key.isEmpty() && key.chars().noneMatch(Character::isISOControl);
    return entry(record.value(), valid ? key : null, numberOf(RECORDS, placeOf(record)));
  }

  private NewEntry copy(ConsumerRecord<byte[], byte[]> record) {
    NewEntry read = reader.read(record);
    return read.attributes().identity() != null
        ? read
        : entry(read.payload(), read.attributes().key(), numberOf(RECORDS, firstPlaceOf(record)));
  }

  /**
   * Returns the record's place, or that of the original if it mends a dead letter. All mendings
   * then have the same number, and count once.
   */
  private Place firstPlaceOf(ConsumerRecord<byte[], byte[]> record) {
    return sources.mendedBy(record.headers()).orElseGet(() -> placeOf(record));
  }

  private Place placeOf(ConsumerRecord<byte[], byte[]> record) {
    return sources.placeOf(record.topic(), record.partition(), record.offset());
  }

  private NewEntry entry(byte[] json, @Nullable String key, Identity identity) {
    return new NewEntry(
        settings.stream, RecordReader.JSON, json, new EntryAttributes(key, identity, null));
  }

  /**
   * Returns the identity of the record at a place. Its source names the partition, and its number
   * is the offset plus 1, because Kafka's offsets begin at 0 and a source's numbers at 1.
   */
  private Identity numberOf(String kind, Place place) {
    return Identity.of(
        kind + ":" + settings.stream + ":" + sources.idOf(place) + ":" + place.partition(),
        place.offset() + 1);
  }

  /** Whether Parley has accepted an append. If so, this also keeps the response's cursor. */
  private boolean noteIfAccepted(HttpResponse<String> response) {
    if (response.statusCode() >= 300) {
      return false;
    }
    cursor = response.headers().firstValue("Parley-Cursor").orElse(cursor);
    return true;
  }

  private void count(Item item) {
    if (!settings.rollsUp()) {
      counts = counts.plus(Counts.EVENT);
    } else if (item.record().headers().lastHeader(DeadLetter.RECORD) != null) {
      // This is a dead letter's placeholder, which must not count as a roll-up that was sent.
      return;
    }
    sent++;
    if (hasRecordKeys && Encodings.looksEncoded(item.entry().attributes().key())) {
      encodedKeys++;
    }
  }

  private void append(List<Item> items) {
    List<NewEntry> entries = items.stream().map(Item::entry).toList();
    // Plain JSON and CloudEvents go to different endpoints, so a mixed batch is halved as well.
    if (entries.stream().map(NewEntry::mediaType).distinct().count() == 1) {
      HttpResponse<String> response = parley.append(entries, cursor);
      if (noteIfAccepted(response)) {
        items.forEach(this::count);
        return;
      }
      if (items.size() == 1) {
        refuse(items.get(0).record(), "Parley has refused it: " + ParleyApi.reasonOf(response));
        return;
      }
    }
    append(items.subList(0, items.size() / 2));
    append(items.subList(items.size() / 2, items.size()));
  }

  /** Throws unless Parley has them all, because its totals would otherwise seem complete. */
  private void appendPlaceholders(List<NewEntry> entries) {
    HttpResponse<String> response = parley.append(entries, cursor);
    if (noteIfAccepted(response)) {
      return;
    }
    if (entries.size() > 1) {
      entries.forEach(one -> appendPlaceholders(List.of(one)));
    } else if (response.statusCode() != 409) {
      // A conflict means that the record has a placeholder in another form.
      throw new ParleyApi.UnavailableException(
          "the placeholder of a dead letter: " + ParleyApi.reasonOf(response), null);
    }
  }

  private void refuse(ConsumerRecord<byte[], byte[]> record, String reason) {
    if (settings.rollsUp()) {
      // A roll-up stands for many good events, so it is retried instead of becoming a dead letter.
      throw new ParleyApi.UnavailableException("roll-up " + placeOf(record) + ": " + reason, null);
    }
    Place place = firstPlaceOf(record);
    counts = counts.plus(Counts.DEAD_LETTER);
    placeholders.add(
        new NewEntry(
            settings.stream,
            EntryReader.PLACEHOLDER,
            DeadLetter.amongCopies(place),
            new EntryAttributes(null, numberOf(PLACEHOLDERS, place), null)));
    deadLetters.add(
        new ProducerRecord<>(
            settings.deadLetters(),
            null,
            DeadLetter.limitedKey(record.key()),
            DeadLetter.limited(record.value()),
            DeadLetter.headers(record.headers(), place, reason, null)));
  }
}
