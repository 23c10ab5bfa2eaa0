package io.parley.api.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.Rights;
import io.parley.access.Role;
import io.parley.replica.StreamPattern;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class WebhooksTest {
  private static final String EVENTS = "/api/v1/streams/a.orders/events";
  private static final String SENDER = "emitter.example.com";
  private static final Caller WRITER =
      new Caller(
          "ann",
          Set.of(Role.WRITER),
          new Rights(List.of(), List.of(new StreamPattern("a.*")), List.of(), List.of()),
          () -> true);

  @Test
  void theHandshakeNamesTheSenderAndItsRateForAMinute() {
    assertEquals(
        Map.of("WebHook-Allowed-Origin", SENDER, "WebHook-Allowed-Rate", "*"),
        Webhooks.consent(EVENTS, SENDER, WRITER, 0));
    assertEquals(
        Map.of("WebHook-Allowed-Origin", "*", "WebHook-Allowed-Rate", "120"),
        Webhooks.consent(EVENTS, "https://emitter.example.com", WRITER, 2));
  }

  @Test
  void thereIsNoConsentToDeliveriesThatWouldBeRefused() {
    Caller reader = new Caller("bob", Set.of(Role.READER), () -> true);
    assertEquals(Map.of(), Webhooks.consent(EVENTS, SENDER, reader, 0));
    for (String path : List.of("/api/v1/streams/b/events", "/api/v1/log/events", "/api/v1", "")) {
      assertEquals(Map.of(), Webhooks.consent(path, SENDER, WRITER, 0), path);
    }
  }

  @Test
  void aSendersNameIsNoForeignPage() {
    assertTrue(Webhooks.isDelivery(EVENTS, SENDER));
    assertFalse(Webhooks.isDelivery("/api/v1/batch", SENDER));
    for (String origin : List.of("null", "https://" + SENDER, "file://", "")) {
      assertFalse(Webhooks.isDelivery(EVENTS, origin), origin);
    }
  }
}
