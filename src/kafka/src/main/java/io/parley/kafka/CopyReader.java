package io.parley.kafka;

import io.parley.api.http.TextBody;
import io.parley.api.problem.RequestException;
import io.parley.app.load.option.JsonText;
import io.parley.app.view.EntryReader;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.json.Pointer;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Turns a record into an entry when the program copies records instead of rolling them up. The
 * entry gets the key and the id that the settings name.
 */
final class CopyReader {
  /** A view without fields or values, whose reader extracts only the id. */
  private static final ViewDefinition EMPTY = RollUpView.parse("{\"streams\":\"any\"}");

  private final RecordReader records;
  private final EntryReader ids;
  private final @Nullable Pointer path;
  private final @Nullable EntryReader keys;

  CopyReader(Settings settings) {
    this.records = new RecordReader(settings);
    this.ids = records.readerOf(EMPTY);
    this.path = settings.key;
    this.keys =
        path == null
            ? null
            : new EntryReader(
                RollUpView.parse(JsonText.object("streams", "any", "key", path).toString()));
  }

  /**
   * Returns the record's entry, which has no identity if the event has no id.
   *
   * @throws IllegalArgumentException with the reason why it is a dead letter
   */
  NewEntry read(ConsumerRecord<byte[], byte[]> record) {
    String given = keys == null ? RecordReader.keyOf(record.key()) : null;
    NewEntry read = records.read(given, record.value(), record.headers());
    // Only a CloudEvent has an identity at this point. It is already validated, and a key of its
    // own takes precedence over parley.key.
    if (read.attributes().identity() != null) {
      return keys == null || read.attributes().key() != null
          ? read
          : records.withKey(read, keyIn(read, keys));
    }
    try {
      // This call only checks the payload, as a node would.
      var _ = TextBody.payload(RecordReader.JSON, read.payload());
    } catch (RequestException e) {
      throw new InvalidInputException(String.valueOf(e.getMessage()), e);
    }
    // The time 0 is a dummy, because only the id is read.
    return new NewEntry(
        read.stream(),
        RecordReader.JSON,
        read.payload(),
        new EntryAttributes(
            keys == null ? given : keyIn(read, keys),
            records.identityOf(read, ids.read(RecordReader.stamped(read, 0)).orElseThrow()),
            null));
  }

  /**
   * Reads the key at {@code parley.key}. A missing one makes a dead letter, because an erasure
   * would miss an entry without a key.
   */
  private String keyIn(NewEntry entry, EntryReader reader) {
    Reading reading = reader.read(RecordReader.stamped(entry, 0)).orElseThrow();
    if (reading.rejection() != null) {
      throw new InvalidInputException(reading.rejection());
    }
    if (reading.key() == null) {
      throw new InvalidInputException("key at %s: got no value, want one".formatted(path));
    }
    return reading.key();
  }

  boolean isReadable(ConsumerRecord<byte[], byte[]> record) {
    try {
      var _ = read(record);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
