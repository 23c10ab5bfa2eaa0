package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.client.internal.Arguments;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A CloudEvent for {@link EventLog#appendEvent}. Its source and id are its identity in a stream, so
 * a repeat must have the same content, including the time. Immutable.
 *
 * <pre>{@code
 * OutgoingEvent.of("/shop", "4711", "order.placed").withData(order, Codec.json(Order.class))
 * }</pre>
 *
 * @since 1.0.0
 */
public final class OutgoingEvent {
  /** The size of a whole event that every intermediary must pass. */
  private static final int MAX_TEXT = 65_536;

  private static final String DATA = "data";
  private static final String BASE64 = "data_base64";
  private static final String CONTENT_TYPE = "datacontenttype";
  private static final Pattern NAME = Pattern.compile("[a-z0-9]+");
  private static final List<String> RESERVED =
      List.of("specversion", "source", "id", "type", DATA, CONTENT_TYPE);

  /** The CloudEvents SDK for Java cannot read a JSON value under any other type. */
  private static final Pattern JSON = Pattern.compile("(application|text)/([a-z]+\\+)?json(;.*)?");

  /** Each value is JSON. */
  private final Map<String, String> members;

  private OutgoingEvent(Map<String, String> members) {
    this.members = members;
  }

  /**
   * An event without data.
   *
   * @param source a URI reference, such as {@code /shop/berlin}
   * @param id unique for the source
   * @param type such as {@code order.placed}
   */
  public static OutgoingEvent of(String source, String id, String type) {
    return new OutgoingEvent(Map.of())
        .with("specversion", "1.0")
        .with("source", Arguments.attribute("source", source))
        .with("id", Arguments.attribute("id", id))
        .with("type", type);
  }

  /** The same event, with the {@code subject} that it is about. */
  public OutgoingEvent withSubject(String subject) {
    return with("subject", subject);
  }

  /** The same event, with the {@code time} at which it happened. */
  public OutgoingEvent withTime(Instant time) {
    return with("time", time.toString());
  }

  /** The same event, with the {@code partitionkey} that becomes its entry's key. */
  public OutgoingEvent withKey(String key) {
    return with("partitionkey", Arguments.attribute("key", key));
  }

  /** The same event, with an optional attribute such as {@code dataschema}, or an extension. */
  public OutgoingEvent withAttribute(String name, String value) {
    if (!NAME.matcher(name).matches() || RESERVED.contains(name)) {
      throw new IllegalArgumentException(
          "attribute: got \"%s\", want a name of a-z and 0-9 other than %s"
              .formatted(name, RESERVED));
    }
    return with(name, value);
  }

  private OutgoingEvent with(String name, String value) {
    Map<String, String> all = new LinkedHashMap<>(members);
    all.put(name, Json.quoted(Arguments.text(name, value, 1, MAX_TEXT)));
    return new OutgoingEvent(all);
  }

  /**
   * The same event, with this data and the codec's media type. JSON and text in UTF-8 go into
   * {@code data}, where views can read them. Anything else goes into {@code data_base64}, including
   * JSON under a type such as {@code application/vnd.shop+json}.
   */
  public <T> OutgoingEvent withData(T value, Codec<? super T> codec) {
    String type = codec.mediaType();
    byte[] bytes = codec.encode(value);
    String text = new String(bytes, UTF_8);
    boolean utf8 =
        JsonObject.charset(type).equals(UTF_8.name()) && Arrays.equals(text.getBytes(UTF_8), bytes);
    Map<String, String> all = new LinkedHashMap<>(with(CONTENT_TYPE, type).members);
    all.keySet().removeAll(List.of(DATA, BASE64));
    if (utf8 && JSON.matcher(type).matches()) {
      // The text is inserted unquoted, so 1,"id":"x" would add a member to the event itself.
      if (!Json.isOneValue(text)) {
        throw new IllegalArgumentException(
            "data: got \"%.100s\", want one JSON value".formatted(text));
      }
      all.put(DATA, text);
    } else if (utf8
        && type.startsWith("text/")
        && !type.toLowerCase(Locale.ROOT).contains("json")) {
      all.put(DATA, Json.quoted(text));
    } else {
      all.put(BASE64, Json.quoted(Base64.getEncoder().encodeToString(bytes)));
    }
    return new OutgoingEvent(all);
  }

  /** The event in the JSON format of CloudEvents, as it is sent and stored. */
  @Override
  public String toString() {
    return Json.object(members);
  }
}
