package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.MediaTypes;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.JsonMembers;
import io.parley.api.text.JsonString;
import io.parley.api.text.JsonText;
import io.parley.api.text.StrictText;
import jakarta.json.JsonObjectBuilder;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An event's data, in a form that does not depend on how it was sent. */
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

  /** Reads the data members, given as JSON text. Binary mode cannot tell empty data from none. */
  static EventData read(String mediaType, @Nullable String data, @Nullable String base64) {
    boolean hasData = data != null && !data.equals("null");
    if (base64 != null && !base64.equals("null")) {
      if (hasData) {
        throw RequestException.invalid("data: got it with data_base64, want only one of them");
      }
      return of(mediaType, decode(base64));
    }
    if (data != null && isJson(mediaType)) {
      return new EventData(Form.JSON, data);
    }
    if (data == null || !hasData) {
      return of(mediaType, new byte[0]);
    }
    return new EventData(
        Form.TEXT,
        JsonMembers.string(data)
            .orElseThrow(
                () ->
                    ContextAttributes.invalid(
                        DATA, data, "a string, because datacontenttype is not JSON")));
  }

  private static byte[] decode(String json) {
    String text =
        JsonMembers.string(json)
            .orElseThrow(() -> ContextAttributes.invalid(BASE64, json, "a string"));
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

  private static EventData of(String mediaType, byte[] bytes) {
    String text =
        StrictText.decode(bytes, 0, bytes.length, MediaTypes.textCharset(mediaType).orElse(UTF_8))
            .orElse(null);
    if (text == null) {
      return new EventData(Form.BASE64, Base64.getEncoder().encodeToString(bytes));
    }
    return new EventData(
        isJson(mediaType) && JsonText.fault(text).isEmpty() ? Form.JSON : Form.TEXT, text);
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
