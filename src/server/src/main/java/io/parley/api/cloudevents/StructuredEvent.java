package io.parley.api.cloudevents;

import io.parley.api.http.MediaTypes;
import io.parley.api.http.TextBody;
import io.parley.api.problem.RequestException;
import io.parley.api.text.JsonText;
import io.parley.api.text.ParseLimit;
import io.parley.api.text.Quoted;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A valid event in the JSON format.
 *
 * @param json as it was sent
 * @param attributes as strings, which is all that binary mode can carry
 */
record StructuredEvent(byte[] json, Map<String, String> attributes, EventData data) {
  static final String MEDIA_TYPE = "application/cloudevents+json";

  private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,10}");

  /** Refuses anything but one event with a {@link RequestException}. */
  static StructuredEvent parse(byte[] body) {
    return ParseLimit.parse(body, () -> parse(TextBody.withoutBom(body), TextBody.text(body)));
  }

  private static StructuredEvent parse(byte[] json, String text) {
    try (JsonParser parser = JsonText.parser(text)) {
      StructuredEvent event = read(parser, json, text);
      if (parser.hasNext()) {
        throw new JsonException("more than one value");
      }
      return event;
    } catch (RuntimeException e) {
      // If the JSON has a fault anywhere, this throws that instead of the first error met.
      TextBody.reject(JsonText.fault(text));
      throw e;
    }
  }

  /**
   * Reads the parser's next value, whose bytes and text are given. Any failure may stem from a
   * fault in the JSON, so the caller must then look for one and report that instead.
   */
  static StructuredEvent read(JsonParser parser, byte[] json, String text) {
    if (parser.next() != JsonParser.Event.START_OBJECT) {
      throw RequestException.invalid(
          "got %s, want an event as a JSON object; an array of events needs Content-Type %s"
              .formatted(Quoted.of(text.strip()), CloudEventFeed.MEDIA_TYPE));
    }
    Map<String, EventMember> members = EventMember.readAll(parser);
    EventMember data = members.remove(EventData.DATA);
    EventMember base64 = members.remove(EventData.BASE64);
    Map<String, String> attributes = new LinkedHashMap<>();
    members.forEach(
        (name, value) -> {
          ContextAttributes.checkName(name, "");
          if (!value.isNull()) {
            attributes.put(
                name, value.isString() ? value.text() : scalar(text, name, value.text()));
          }
        });
    ContextAttributes.check(attributes, "");
    String type = attributes.getOrDefault(ContextAttributes.CONTENT_TYPE, MediaTypes.JSON);
    return new StructuredEvent(json, attributes, EventData.read(type, data, base64, text));
  }

  private static String scalar(String event, String name, String json) {
    if (!ContextAttributes.isExtension(name)) {
      throw ContextAttributes.invalidMember(event, name, "a JSON string, in quotes");
    }
    boolean integer = INTEGER.matcher(json).matches() && new BigInteger(json).bitLength() < 32;
    if (!integer && !json.equals("true") && !json.equals("false")) {
      throw ContextAttributes.invalidMember(event, name, "a string, a boolean or a 32-bit integer");
    }
    return json;
  }

  /**
   * Makes the entry, whose identity is the event's id and source, without a running number (0). For
   * a {@link KnativeDelivery}, the fingerprint leaves out what differs between attempts, so that a
   * redelivery is a repeat and no conflict.
   */
  NewEntry toEntry(String stream, @Nullable String writer, boolean knative) {
    String key = attributes.get(ContextAttributes.KEY);
    EntryAttributes.check(ContextAttributes.KEY, key);
    Identity identity =
        new Identity(
            attributes.get(ContextAttributes.ID), attributes.get(ContextAttributes.SOURCE), 0);
    Map<String, String> compared = knative ? KnativeDelivery.ofTheEvent(attributes) : attributes;
    return new NewEntry(
        stream,
        MEDIA_TYPE,
        json,
        new EntryAttributes(key, identity, writer, EventFingerprint.of(compared, data), null));
  }
}
