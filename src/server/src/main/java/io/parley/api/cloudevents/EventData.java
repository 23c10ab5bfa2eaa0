package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.MediaTypes;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonString;
import io.parley.api.text.StrictText;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An event's data, in a form that does not depend on how it was sent. JSON is canonical. */
record EventData(Form form, String value) {
  static final String DATA = "data";
  static final String BASE64 = "data_base64";

  /** The Java SDK fails on a whole batch if it finds a JSON value under any other type. */
  private static final Pattern PORTABLE_JSON =
      Pattern.compile("(application|text)/([a-z]+\\+)?json(;.*)?");

  enum Form {
    JSON,
    TEXT,
    BASE64
  }

  /** Wider than {@link MediaTypes#isJson}: the JSON format also counts text/json. */
  static boolean isJson(String mediaType) {
    return MediaTypes.isJson(mediaType) || MediaTypes.essence(mediaType).endsWith("/json");
  }

  /**
   * Reads the data members. Binary mode cannot tell empty data from none.
   *
   * @param event the text that they are from, for an error
   */
  static EventData read(
      String mediaType, @Nullable EventMember data, @Nullable EventMember base64, String event) {
    if (base64 != null && !base64.isNull()) {
      if (data != null && !data.isNull()) {
        throw RequestException.invalid("data: got it with data_base64, want only one of them");
      }
      if (!base64.isString()) {
        throw ContextAttributes.invalidMember(event, BASE64, "a string");
      }
      return of(mediaType, decode(base64.text()));
    }
    // Under a JSON media type, even null is data. Under any other, it means that there is none.
    if (data != null && isJson(mediaType)) {
      return new EventData(Form.JSON, data.canonical());
    }
    if (data == null || data.isNull()) {
      return of(mediaType, new byte[0]);
    }
    if (!data.isString()) {
      throw ContextAttributes.invalidMember(
          event, DATA, "a string, because datacontenttype is not JSON");
    }
    return new EventData(Form.TEXT, data.text());
  }

  private static byte[] decode(String text) {
    try {
      // The JDK does not need the padding, but some consumers would fail on the whole batch.
      if (text.length() % 4 == 0) {
        return Base64.getDecoder().decode(text);
      }
    } catch (IllegalArgumentException e) {
      throw notBase64(text);
    }
    throw notBase64(text);
  }

  private static RequestException notBase64(String text) {
    return ContextAttributes.invalid(BASE64, text, "standard base64 with padding, on one line");
  }

  /**
   * Chooses the form for some bytes: JSON if the media type says so and they are valid, otherwise
   * text if they can be decoded, otherwise base64.
   */
  private static EventData of(String mediaType, byte[] bytes) {
    String text =
        StrictText.decode(bytes, 0, bytes.length, MediaTypes.textCharset(mediaType).orElse(UTF_8))
            .orElse(null);
    if (text == null) {
      return new EventData(Form.BASE64, Base64.getEncoder().encodeToString(bytes));
    }
    Optional<String> json = isJson(mediaType) ? CanonicalJson.of(text) : Optional.empty();
    return new EventData(json.isPresent() ? Form.JSON : Form.TEXT, json.orElse(text));
  }

  /** An event in the JSON format, with these attributes and these bytes as its data. */
  static byte[] event(JsonObjectBuilder attributes, String mediaType, byte[] bytes) {
    byte[] head = Json.bytes(attributes);
    if (bytes.length == 0) {
      return head;
    }
    // Consumers turn a string back into UTF-8, so text in another charset stays binary.
    boolean json = isJson(mediaType);
    boolean utf8 = MediaTypes.textCharset(mediaType).map(UTF_8::equals).orElse(json);
    if (utf8 && (!json || PORTABLE_JSON.matcher(mediaType).matches())) {
      EventData data = of(mediaType, bytes);
      if (data.form() == (json ? Form.JSON : Form.TEXT)) {
        return withMember(head, DATA, json ? bytes : JsonString.of(data.value()));
      }
    }
    return withMember(head, BASE64, JsonString.of(Base64.getEncoder().encodeToString(bytes)));
  }

  /** Adds a member at the end of a JSON object that is not empty. */
  static byte[] withMember(byte[] object, String name, byte[] value) {
    int end = object.length - 1;
    while (object[end] != '}') {
      end--;
    }
    byte[] label = (",\"" + name + "\":").getBytes(UTF_8);
    return ByteBuffer.allocate(end + label.length + value.length + 1)
        .put(object, 0, end)
        .put(label)
        .put(value)
        .put((byte) '}')
        .array();
  }
}
