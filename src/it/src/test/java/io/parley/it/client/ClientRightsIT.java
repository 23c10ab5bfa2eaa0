package io.parley.it.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Codec;
import io.parley.client.Counter;
import io.parley.client.LiveMap;
import io.parley.client.Parley;
import io.parley.client.RefusedException;
import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Eventually;
import java.math.BigInteger;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client of a user with limited rights. */
@Tag(Tier.FULL)
class ClientRightsIT extends ApiTest {
  @Test
  void aUserWhoMayOnlyWriteUsesABatch() throws InterruptedException {
    String name = "blind-" + System.nanoTime();
    String user =
        """
     {"password":"a good password","roles":["parley-writer"],
      "rights":{"appendStreams":["blind"],"writeNames":["blind-"]}}""";
    server.client().call("PUT", "/users/" + name, "application/json", user).expect(201);
    try (Parley parley =
        Parley.at(URI.create(server.url())).login(name, "a good password").connect()) {
      Counter counter = parley.counter(name);
      assertEquals(
          Map.of(),
          parley
              .batch()
              .append(parley.stream("blind"), "a", Codec.text())
              .add(counter, 1)
              .commit()
              .counters());
      assertTrue(
          assertThrows(IllegalStateException.class, () -> counter.add(1))
              .getMessage()
              .contains("took effect"));
      assertEquals(2, server.client().counter(name));
      parley.register(name, Codec.text()).put("hidden");
      assertEquals(Map.of(), parley.registers("", Codec.text()).list());
      try (LiveMap<BigInteger> counters = parley.counters("blind-").map()) {
        assertTrue(counters.awaitCurrent(Eventually.DEADLINE));
        assertEquals(Map.of(), counters);
      }
      assertEquals(
          403,
          assertThrows(RefusedException.class, () -> parley.log().append("b", Codec.text()))
              .status());
    } finally {
      server.client().call("DELETE", "/users/" + name, null, null);
    }
  }
}
