package io.parley.api.cloudevents;

import jakarta.json.JsonException;
import jakarta.json.stream.JsonParser;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The value of one member of an event in the JSON format.
 *
 * @param text a string's content, a number as it was written, or else {@link CanonicalJson}
 */
record EventMember(JsonParser.Event kind, String text) {
  /**
   * Reads the object that has just begun, and returns its members in their order.
   *
   * @throws JsonException if it is not valid
   */
  static Map<String, EventMember> readAll(JsonParser parser) {
    Map<String, EventMember> members = new LinkedHashMap<>();
    while (parser.next() == JsonParser.Event.KEY_NAME) {
      String name = parser.getString();
      JsonParser.Event kind = parser.next();
      String text =
          kind == JsonParser.Event.VALUE_STRING || kind == JsonParser.Event.VALUE_NUMBER
              ? parser.getString()
              : CanonicalJson.read(parser, kind, 1);
      if (members.put(name, new EventMember(kind, text)) != null) {
        throw new JsonException("a name occurs twice");
      }
    }
    return members;
  }

  boolean isString() {
    return kind == JsonParser.Event.VALUE_STRING;
  }

  boolean isNull() {
    return kind == JsonParser.Event.VALUE_NULL;
  }

  String canonical() {
    return switch (kind) {
      case VALUE_STRING -> CanonicalJson.quoted(text);
      case VALUE_NUMBER -> CanonicalJson.number(text);
      default -> text;
    };
  }
}
