package io.parley.api.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.parley.api.text.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Fuzzes stored payloads, which a page copies into its own JSON. */
class PayloadsFuzzTest {
  /** Nothing may break out of its field. */
  @FuzzTest
  void aStoredPayloadIsOneFieldOfAPage(byte[] payload) {
    for (String mediaType : List.of("application/json", "text/plain", "image/png")) {
      byte[] field = Payloads.field(mediaType, payload);
      String page = "{" + new String(field, StandardCharsets.UTF_8) + "}";
      assertFalse(
          page.contains("\n") || page.contains("\r"), "a line's end in a server-sent event");
      JsonObject read = json(page.getBytes(StandardCharsets.UTF_8)).asJsonObject();
      assertEquals(1, read.size(), page);
      if (read.containsKey("json")) {
        assertEquals(json(payload), read.get("json"));
      }
    }
  }

  private static JsonValue json(byte[] text) {
    try (JsonReader reader =
        Json.PROVIDER.createReader(new StringReader(new String(text, StandardCharsets.UTF_8)))) {
      return reader.readValue();
    }
  }
}
