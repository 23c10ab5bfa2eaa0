package io.parley.client.testing;

import static io.parley.client.testing.ClientContract.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.Appended;
import io.parley.client.Codec;
import io.parley.client.Entry;
import io.parley.client.EntryIdentity;
import io.parley.client.EventLog;
import io.parley.client.OutgoingEvent;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The part of the contract about sending CloudEvents. */
public interface CloudEventsContract extends ClientContract {
  private EventLog orders(String node) {
    return client(node).stream(name("orders"));
  }

  private static OutgoingEvent order(String id) {
    return OutgoingEvent.of("/shop", id, "order.placed");
  }

  @Test
  default void aCloudEventIsStoredOnceWhicheverNodeGetsIt() {
    OutgoingEvent event =
        order("7 \"ü\"")
            .withKey("customer-42")
            .withSubject("tea")
            .withTime(Instant.parse("2027-01-01T08:00:00Z"))
            .withAttribute("region", "eu")
            .withData("{\"total\":12.50}", Codec.json());
    Appended first = orders("n1").withLevel(ReplicationLevel.ALL).appendEvent(event);
    assertFalse(first.duplicate());

    Appended again = orders("n3").appendEvent(event);
    assertEquals(first, again);
    assertTrue(again.duplicate());
    refused("merge-conflict", () -> orders("n2").appendEvent(event.withSubject("coffee")));
    Entry entry = orders("n2").entry(first).orElseThrow();
    assertEquals("application/cloudevents+json", entry.mediaType());
    assertEquals(event.toString(), entry.as(Codec.json()));
    assertEquals(Optional.of("customer-42"), entry.key());
    assertEquals(
        Optional.of(new EntryIdentity(Optional.of("7 \"ü\""), Optional.of("/shop"), 0)),
        entry.identity());
  }

  @Test
  default void aBatchOfCloudEventsIsWrittenWholeOrNotAtAll() {
    EventLog orders = orders("n1");
    String start = orders.end();
    OutgoingEvent text = order("1").withData("grüß\n", TEXT);
    OutgoingEvent bytes = order("2").withData(new byte[] {0, -1}, Codec.bytes());
    Appended known = orders.appendEvent(text);

    List<OutgoingEvent> wrong = List.of(bytes, OutgoingEvent.of("not a URI", "3", "order.placed"));
    RefusedException refusal =
        assertThrows(RefusedException.class, () -> orders.appendEvents(wrong));
    assertTrue(refusal.detail().startsWith("event 2: source"), refusal.detail());

    List<Appended> all = orders.appendEvents(List.of(text, bytes, order("3")));
    assertEquals(known, all.get(0));
    assertEquals(List.of(true, false, false), all.stream().map(Appended::duplicate).toList());
    assertEquals(List.of(), orders.appendEvents(List.of()));
    assertEquals(all, orders.read(start, 10).entries().stream().map(Entry::id).toList());
  }
}
