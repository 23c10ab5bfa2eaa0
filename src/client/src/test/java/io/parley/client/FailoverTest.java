package io.parley.client;

import static io.parley.client.AppendOptions.DEFAULT;
import static io.parley.client.ParleyTest.connect;
import static io.parley.client.testing.ClientContract.TEXT;
import static io.parley.client.testing.ClientContract.next;
import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.UnreliableNode.Fault;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which calls move to another node. */
class FailoverTest {
  private final UnreliableNode first;
  private final UnreliableNode second;
  private final Parley parley;

  FailoverTest() throws IOException {
    first = new UnreliableNode(1, 0).named("n1");
    second = new UnreliableNode(2, 0).named("n2");
    parley = connect(first.uri(), second.uri());
  }

  @AfterEach
  void close() {
    parley.close();
    first.close();
    second.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anAppendLeavesAFrozenNodeWithTheSameIds(boolean atomic) {
    parley.counter("contact").add(1);
    first.freeze();
    if (atomic) {
      parley.batch().append("a", TEXT).append("b", TEXT).commit();
    } else {
      parley.log().append("a", TEXT);
    }
    assertEquals(atomic ? List.of("a", "b") : List.of("a"), second.entries());
    assertFalse(second.stored("id").contains(""));
    first.thaw();
    eventually(
        "the copies have the same ids",
        () -> first.stored("id"),
        ids -> ids.containsAll(second.stored("id")));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void eachAppendKeepsOneIdThroughAllFaults(long seed) throws IOException {
    try (UnreliableNode one = new UnreliableNode(seed, 40).named("n1");
        UnreliableNode other = new UnreliableNode(-seed, 40).named("n2");
        Parley client = connect(one.uri(), other.uri())) {
      for (int from = 0; from < 200; from += 20) {
        IntStream.range(from, from + 20)
            .mapToObj(
                i -> (i % 2 == 0 ? client.log() : client.stream("odd")).appendAsync("e" + i, TEXT))
            .toList()
            .forEach(result -> assertFalse(result.join().duplicate()));
      }
      for (String field : List.of("id", "text")) {
        assertEquals(
            200,
            Stream.of(one, other).flatMap(node -> node.stored(field).stream()).distinct().count(),
            field);
      }
    }
  }

  @Test
  void aNodeThatLostItsDatabaseGetsTheSameIdAgain() {
    second.close();
    first.failNext(Fault.WIPED_AFTER);
    parley.log().append("a", TEXT);
    assertEquals(List.of("a", "a"), first.entries());
    assertEquals(1, Set.copyOf(first.stored("id")).size());
  }

  @Test
  void aBatchWithACounterIsRepeatedAtANodeThatIsAlive() {
    first.failNext(Fault.LOST_AFTER);
    parley.batch().append(parley.stream("orders"), "a", TEXT).add(parley.counter("b"), 1).commit();
    assertEquals(List.of("a", "b"), first.entries());
    assertEquals(List.of(), second.entries());
  }

  @Test
  void anAppendWithAnIdempotencyKeyIsRepeatedAtANodeThatIsAlive() {
    first.failNext(Fault.LOST_AFTER);
    parley.stream("orders").append("a", TEXT, DEFAULT.withIdempotencyKey("k"));
    assertEquals(List.of(""), first.stored("id"));
    assertEquals(List.of(), second.entries());
  }

  @Test
  void aConsumerPassesALaggingNodeAndStoresTheCursorOfAnEmptyPage() throws Exception {
    CursorStore cursors = CursorStore.inMemory();
    BlockingQueue<List<Entry>> handled = new LinkedBlockingQueue<>();
    second.feed("{\"items\":[],\"next\":\"skipped\",\"more\":true}");
    Thread thread = new Thread(parley.streams("orders.*").consumer(cursors, handled::add));
    thread.start();
    eventually("the cursor moves", cursors::load, "skipped"::equals);
    int asked = second.asked();
    eventually("both are behind", second::asked, now -> now > asked + 2);
    first.feed(
        """
      {"items":[{"origin":"n1~1","sequence":0,"timestamp":"2026-01-01T00:00:00Z",
      "mediaType":"text/plain","text":"a"}],"next":"end","more":false}""");
    assertEquals(List.of("a"), next(handled).stream().map(entry -> entry.as(TEXT)).toList());
    parley.close();
    first.feed("{\"items\":[],\"next\":\"end\",\"more\":false}");
    thread.join();
    assertEquals("end", cursors.load());
  }

  @Test
  void aForbiddenNameEndsNoOtherWatch() throws InterruptedException {
    first.forbid("secret");
    second.forbid("secret");
    BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    parley.counter("secret").watch(seen::add);
    parley.counter("entries").watch(value -> seen.add("entries"));
    assertEquals("entries", next(seen));
  }

  @Test
  void aWrongPasswordIsReportedAlthoughLoginsAreThrottled() {
    first.throttleLogins();
    try (Parley client = connect(first.uri())) {
      assertEquals(
          401, assertThrows(RefusedException.class, () -> client.counter("x").add(1)).status());
    }
  }

  @Test
  void aResetInDoubtIsRetriedOnlyWhereItsKeyIsKnown() {
    first.failNext(Fault.LOST_AFTER);
    parley.counter("c").reset();
    assertEquals(List.of("c"), first.entries());
    assertEquals(List.of(), second.entries());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResetWhoseKeyIsLostEndsUnconfirmed(boolean atomic) {
    Maximum maximum = parley.maximum("m");
    first.failNext(Fault.WIPED_AFTER);
    assertThrows(
        UnconfirmedException.class,
        atomic ? parley.batch().reset(maximum)::commit : maximum::reset);
    assertEquals(List.of("m"), first.entries());
    assertEquals(List.of(), second.entries());
  }

  @Test
  void anEntryThatNoNodeHasIsLost() {
    first.feed(
        """
    {"items":[{"origin":"n1~0000000000000001","sequence":0,"timestamp":"1970-01-01T00:00:00Z",
    "mediaType":"text/plain","lost":{"time":"1970-01-01T00:00:00Z"}}],"next":"c","more":false}
    """);
    assertEquals(
        Optional.of(new Absence(Absence.Cause.LOST, Instant.EPOCH, Optional.empty())),
        parley.log().read("", 1).entries().get(0).absence());
  }
}
