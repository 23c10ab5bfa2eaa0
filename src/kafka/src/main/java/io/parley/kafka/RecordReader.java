package io.parley.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.cloudevents.CloudEventHeaders;
import io.parley.api.cloudevents.CloudEventReader;
import io.parley.api.http.TextBody;
import io.parley.api.problem.RequestException;
import io.parley.app.load.option.JsonText;
import io.parley.app.view.EntryReader;
import io.parley.app.view.EventTime;
import io.parley.app.view.Reading;
import io.parley.app.view.ViewDefinition;
import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.json.Pointer;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.replica.Stamp;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Converts a Kafka record into the entry that a node would make of the same JSON or CloudEvent.
 * Both copies and roll-ups begin with this.
 */
final class RecordReader {
  static final String JSON = "application/json";

  private static final String CE = "ce_";
  private static final String KEY = "partitionkey";
  // The origin and the salt are dummies for stamped(), whose entries are read but never stored.
  private static final Origin ORIGIN = new Origin("kafka", 0);
  private static final byte[] SALT = new byte[Entry.SALT_BYTES];

  private final String stream;
  private final @Nullable Pointer id;
  private final CloudEventReader cloudEvents;

  RecordReader(Settings settings) {
    this.stream = settings.stream;
    this.id = settings.id;
    this.cloudEvents = new CloudEventReader(stream, null, 1, Integer.MAX_VALUE, false);
  }

  /**
   * Converts a record. Only a CloudEvent is validated here, and gets an identity.
   *
   * @param key the entry's, unless it is a CloudEvent with a key of its own
   * @throws IllegalArgumentException with the reason why it is a dead letter
   */
  NewEntry read(@Nullable String key, byte @Nullable [] given, Headers headers) {
    Header header = headers.lastHeader("content-type");
    String type =
        header == null || header.value() == null ? null : text("content-type", header.value());
    boolean structured =
        type != null && type.toLowerCase(Locale.ROOT).startsWith("application/cloudevents");
    SortedMap<String, List<String>> attributes =
        structured ? new TreeMap<>() : attributesIn(headers);
    // A CloudEvent may have data of any type, which then keeps its bytes.
    boolean opaque =
        !attributes.isEmpty() && type != null && !type.toLowerCase(Locale.ROOT).contains("json");
    byte[] value = given == null || opaque ? given : Encodings.withoutSchemaId(given);
    if (structured || !attributes.isEmpty()) {
      // Data without a content type is taken for JSON, as in the JSON format of CloudEvents.
      NewEntry event =
          cloudEvent(
              type == null && value != null ? JSON : type,
              attributes,
              value == null ? new byte[0] : value);
      return key == null || event.attributes().key() != null ? event : withKey(event, key);
    }
    if (value == null) {
      throw new InvalidInputException("value: got none, want JSON or a CloudEvent");
    }
    return new NewEntry(
        stream, JSON, TextBody.withoutBom(value), new EntryAttributes(key, null, null));
  }

  /**
   * Returns a CloudEvent's attributes encoded as HTTP headers, which is the form that a node reads.
   */
  private static SortedMap<String, List<String>> attributesIn(Headers headers) {
    SortedMap<String, List<String>> attributes = new TreeMap<>();
    for (Header one : headers) {
      if (one.key().startsWith(CE)
          && one.value() != null
          && !one.key().equals(CE + "datacontenttype")) {
        attributes.put(
            one.key().substring(CE.length()),
            List.of(URLEncoder.encode(text(one.key(), one.value()), UTF_8).replace("+", "%20")));
      }
    }
    return attributes;
  }

  private NewEntry cloudEvent(
      @Nullable String type, SortedMap<String, List<String>> attributes, byte[] body) {
    if (String.valueOf(type).toLowerCase(Locale.ROOT).startsWith("application/cloudevents-batch")) {
      throw new InvalidInputException("content-type: got a batch, want one event in each record");
    }
    try {
      return cloudEvents.read(type, new CloudEventHeaders(attributes), body).entries().get(0);
    } catch (RequestException e) {
      throw new InvalidInputException("CloudEvent: " + e.getMessage(), e);
    }
  }

  /**
   * Adds a {@code partitionkey} to a CloudEvent, so that an erasure of that key finds the entry.
   * The rest of the event keeps its bytes.
   */
  NewEntry withKey(NewEntry event, String key) {
    String json = new String(event.payload(), UTF_8);
    String keyed =
        json.substring(0, json.lastIndexOf('}')) + ",\"" + KEY + "\":" + JsonText.quote(key) + "}";
    return new NewEntry(
        stream,
        event.mediaType(),
        keyed.getBytes(UTF_8),
        new EntryAttributes(key, event.attributes().identity(), null));
  }

  /** Null for an absent or empty key. */
  static @Nullable String keyOf(byte @Nullable [] key) {
    return key == null || key.length == 0 ? null : text("key", key);
  }

  private static String text(String name, byte[] bytes) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new InvalidInputException(name + ": got bytes that are not UTF-8, want text", e);
    }
  }

  /** Reads the id as a last field, so that a payload is parsed only once. */
  EntryReader readerOf(ViewDefinition view) {
    return new EntryReader(id == null ? view : view.withField(new ViewDefinition.Field("id", id)));
  }

  /**
   * Wraps a new entry as a stored one, which an {@link EntryReader} needs. The record's time
   * becomes its timestamp, for a view that names no time.
   */
  static Entry stamped(NewEntry entry, long millis) {
    return entry.at(new Stamp(ORIGIN, 1, micros(millis)), 0, SALT);
  }

  /**
   * Converts a record's timestamp to microseconds, and clamps it to the positive times that a view
   * can have. A producer may set any timestamp, and Kafka gives -1 for none.
   */
  static long micros(long millis) {
    return Math.max(1, Math.min(EventTime.MAX / 1000 - 1, millis)) * 1000;
  }

  /**
   * Returns the event's identity, or null if events have none. It throws as {@link #read} does,
   * also if the view has rejected the event.
   */
  @Nullable Identity identityOf(NewEntry entry, Reading reading) {
    if (reading.rejection() != null) {
      throw new InvalidInputException(reading.rejection());
    }
    if (id == null || entry.attributes().identity() != null) {
      return entry.attributes().identity();
    }
    // readerOf has added the id as the last field.
    List<String> found = reading.fields().get(reading.fields().size() - 1);
    if (found.size() != 1) {
      throw new InvalidInputException(
          "id at %s: got %s values, want one".formatted(id, found.size()));
    }
    return Identity.of(found.get(0));
  }
}
