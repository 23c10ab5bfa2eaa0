package io.parley.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutgoingEventTest {
  private static final OutgoingEvent EVENT = OutgoingEvent.of("/shop", "7", "order.placed");

  @ParameterizedTest
  @CsvSource({
    "application/json, data, [1]",
    "text/json, data, [1]",
    "application/ld+json;charset=utf-8, data, [1]",
    "text/csv, data, '\"[1]\"'",
    "text/plain;charset=iso-8859-1, data_base64, '\"WzFd\"'",
    "application/vnd.shop+json, data_base64, '\"WzFd\"'",
    "application/octet-stream, data_base64, '\"WzFd\"'"
  })
  void theMediaTypeDecidesTheFormOfTheData(String type, String member, String json) {
    Codec<String> codec = Codec.of(type, text -> text.getBytes(UTF_8), Codec.text()::decode);
    OutgoingEvent replaced =
        EVENT.withData("old", Codec.text()).withData(new byte[1], Codec.bytes());
    JsonObject event = Json.members(replaced.withData("[1]", codec).toString());
    assertEquals(
        List.of("specversion", "source", "id", "type", "datacontenttype", member),
        List.copyOf(event.names()));
    assertEquals(type, event.text("datacontenttype"));
    assertEquals(json, event.json(member));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "{", "\"open", "1,\"subject\":\"x\"", "{}},{\"id\":{}", "1 2"})
  void dataCannotReachBeyondItsMember(String json) {
    assertThrows(IllegalArgumentException.class, () -> EVENT.withData(json, Codec.json()));
  }

  @Test
  void attributesThatWouldChangeOnTheWayAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> OutgoingEvent.of("/shop", "\ud800", "t"));
    assertThrows(IllegalArgumentException.class, () -> EVENT.withAttribute("id", "8"));
    assertThrows(IllegalArgumentException.class, () -> EVENT.withAttribute("data_base64", "AA=="));
  }
}
