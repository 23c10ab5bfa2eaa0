package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.TextBody;
import io.parley.api.problem.RequestException;
import io.parley.app.statement.ProducerProgress;
import io.parley.app.statement.Records;
import io.parley.app.view.EntryReader;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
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
 * Brings the polled records of one partition to Parley. For one use.
 *
 * <p>A record without an id of its own is numbered by its offset, under a source that names the
 * topic's id. Parley remembers such numbers for ever, so a record can be sent any number of times.
 * Parley takes a batch whole or not at all, so a refused one is halved until its cause stands
 * alone.
 */
final class Delivery {
  private record Item(ConsumerRecord<byte[], byte[]> record, NewEntry entry) {}

  /** It reads nothing but the id. */
  private static final ViewDefinition EMPTY = RollUpView.parse("{\"streams\":\"any\"}");

  final List<ProducerRecord<byte[], byte[]>> deadLetters = new ArrayList<>();
  private final Settings settings;
  private final ParleyApi parley;
  private final String topicId;
  private final RecordReader reader;
  private final EntryReader ids;
  private long until;
  private Counts counts;
  private long sent;
  private @Nullable String cursor;

  Delivery(Settings settings, ParleyApi parley, String topicId, Progress before) {
    this.settings = settings;
    this.parley = parley;
    this.topicId = topicId;
    this.reader = new RecordReader(settings);
    this.ids = reader.readerOf(EMPTY);
    this.until = before.until();
    this.counts = before.counts();
    this.sent = before.sent();
    this.cursor = before.cursor();
  }

  /** Throws a {@link ParleyApi.UnavailableException} if all the records must be tried again. */
  Progress send(List<ConsumerRecord<byte[], byte[]>> records, long watermark) {
    List<Item> items = new ArrayList<>();
    for (ConsumerRecord<byte[], byte[]> record : records) {
      if (settings.rollsUp() && record.headers().lastHeader(Progress.HEADER) != null) {
        Progress flushed = Progress.parse(new String(record.value(), UTF_8));
        until = flushed.until() == 0 ? until : flushed.until();
        counts = flushed.counts();
        continue;
      }
      try {
        items.add(new Item(record, settings.rollsUp() ? rollUp(record) : copy(record)));
      } catch (IllegalArgumentException e) {
        refuse(record, String.valueOf(e.getMessage()));
      }
    }
    if (!items.isEmpty()) {
      append(items);
    } else if (cursor != null) {
      // The progress must not move on if Parley has lost what it had confirmed.
      var unused = parley.register(ProducerProgress.registerOf(settings.stream), cursor);
    }
    return new Progress(
        settings.rollsUp() || watermark == 0 ? until : watermark, counts, sent, cursor);
  }

  private NewEntry rollUp(ConsumerRecord<byte[], byte[]> record) {
    String key = Records.read(record.value(), json -> json.getString("key", ""));
    // A key from a payload may have characters that an entry's own key cannot.
    boolean valid = !key.isEmpty() && key.chars().noneMatch(Character::isISOControl);
    return entry(record.value(), valid ? key : null, numberOf(record));
  }

  private NewEntry copy(ConsumerRecord<byte[], byte[]> record) {
    NewEntry read = reader.read(RecordReader.keyOf(record.key()), record.value(), record.headers());
    if (read.attributes().identity() != null) {
      return read;
    }
    try {
      var unused = TextBody.payload(RecordReader.JSON, read.payload());
    } catch (RequestException e) {
      throw new InvalidInputException(String.valueOf(e.getMessage()), e);
    }
    Identity own = reader.identityOf(read, ids.read(RecordReader.stamped(read, 0)).orElseThrow());
    return entry(read.payload(), read.attributes().key(), own == null ? numberOf(record) : own);
  }

  private NewEntry entry(byte[] json, @Nullable String key, Identity identity) {
    return new NewEntry(
        settings.stream, RecordReader.JSON, json, new EntryAttributes(key, identity, null));
  }

  private Identity numberOf(ConsumerRecord<byte[], byte[]> record) {
    return new Identity(
        null,
        "kafka:" + settings.stream + ":" + topicId + ":" + record.partition(),
        record.offset() + 1);
  }

  private void append(List<Item> items) {
    List<NewEntry> entries = items.stream().map(Item::entry).toList();
    // JSON and CloudEvents take different routes.
    if (entries.stream().map(NewEntry::mediaType).distinct().count() == 1) {
      HttpResponse<String> response = parley.append(entries, cursor);
      if (response.statusCode() < 300) {
        cursor = response.headers().firstValue("Parley-Cursor").orElse(cursor);
        sent += items.size();
        counts = settings.rollsUp() ? counts : counts.plus(new Counts(items.size(), 0, 0));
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

  private void refuse(ConsumerRecord<byte[], byte[]> record, String reason) {
    Place place = new Place(record.topic(), record.partition(), record.offset());
    if (settings.rollsUp()) {
      // It stands for many good events, so it waits until the cause is removed.
      throw new ParleyApi.UnavailableException("roll-up " + place + ": " + reason, null);
    }
    counts = counts.plus(Counts.DEAD_LETTER);
    deadLetters.add(
        new ProducerRecord<>(
            settings.deadLetters(),
            null,
            Place.limitedKey(record.key()),
            Place.limited(record.value()),
            place.headers(record.headers(), reason)));
  }
}
