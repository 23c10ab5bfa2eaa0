package io.parley.api.cloudevents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.MediaTypes;
import io.parley.api.text.Rfc3339;
import io.parley.merkle.Hash;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A hash of an event's meaning, equal for all its modes and spellings. Entries store it, so a
 * change here would turn repeats into conflicts.
 */
final class EventFingerprint {
  private EventFingerprint() {}

  static Hash of(Map<String, String> attributes, EventData data) {
    SortedMap<String, String> members = new TreeMap<>(attributes);
    members.computeIfPresent(
        ContextAttributes.TIME, (name, time) -> Rfc3339.parse(time).orElseThrow().toString());
    members.compute(
        ContextAttributes.CONTENT_TYPE,
        (name, type) -> type == null ? MediaTypes.JSON : mediaType(type));
    String content =
        switch (data.form()) {
          case JSON -> "json " + data.value();
          case TEXT -> "text " + CanonicalJson.quoted(data.value());
          case BASE64 -> "base64 " + data.value();
        };
    return Hash.sha256(CanonicalJson.ofStrings(members).getBytes(UTF_8), content.getBytes(UTF_8));
  }

  /** Without the charset: text is compared decoded, and HTTP clients add one on their own. */
  private static String mediaType(String type) {
    if (type.indexOf(';') < 0) {
      return MediaTypes.essence(type);
    }
    SortedMap<String, String> parameters = new TreeMap<>(MediaTypes.parameters(type));
    parameters.remove("charset");
    return MediaTypes.essence(type)
        + (parameters.isEmpty() ? "" : CanonicalJson.ofStrings(parameters));
  }
}
