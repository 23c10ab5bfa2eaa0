package io.parley.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.client.internal.http.Calls;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The client reports the true outcome of each write, whatever the nodes do. */
class ParleyTest {
  private static final int WRITES = 400;

  private static Parley connect(Duration timeout, UnreliableNode... nodes) {
    return Parley.at(
            nodes[0].uri(), Stream.of(nodes).skip(1).map(UnreliableNode::uri).toArray(URI[]::new))
        .login("test", "test")
        .timeout(timeout)
        .connect();
  }

  static Parley connect(URI first, URI... others) {
    return Parley.at(first, others).login("test", "test").timeout(Eventually.DEADLINE).connect();
  }

  /** Freezes a node that the client knows. One that has never responded gets no write at all. */
  private static void freezeInUse(UnreliableNode node, Parley parley) {
    while (node.entries().isEmpty()) {
      parley.counter("first contact").add(1);
    }
    node.freeze();
  }

  private interface Scenario {
    void run(Duration timeout) throws IOException;
  }

  /**
   * Runs a scenario in which a short timeout must expire for one call and suffice for another. A
   * busy machine may need a longer one. A defect fails with each.
   */
  private static void withShortTimeout(Duration first, Scenario scenario) throws IOException {
    try {
      scenario.run(first);
    } catch (AssertionError | ParleyException tooShort) {
      scenario.run(first.plusSeconds(20));
    }
  }

  /** How an append ended. */
  private static String end(CompletableFuture<?> write) {
    return write
        .handle(
            (result, failure) ->
                failure == null ? "done" : Calls.cause(failure).getClass().getSimpleName())
        .join();
  }

  /** With a short timeout, many writes expire while they wait. */
  @ParameterizedTest
  @CsvSource({
    "1, PT10M",
    "2, PT10M",
    "3, PT10M",
    "4, PT10M",
    "5, PT0.06S",
    "6, PT0.06S",
    "7, PT0.2S"
  })
  void anAppendThatIsAnsweredIsThereOnceAndOneThatFailedIsNot(long seed, Duration timeout)
      throws IOException {
    try (UnreliableNode one = new UnreliableNode(seed, 40);
        UnreliableNode other = new UnreliableNode(-seed, 40);
        Parley parley = connect(timeout, one, other)) {
      Map<String, CompletableFuture<?>> appends = new HashMap<>();
      Map<String, CompletableFuture<?>> counts = new HashMap<>();
      for (int i = 0; i < WRITES; i++) {
        appends.put(
            "entry " + i,
            i % 3 == 0
                ? parley.log().appendAsync("entry " + i, Codec.text(), "key " + i)
                : parley.log().appendAsync("entry " + i, Codec.text()));
        counts.put("count " + i, parley.counter("count " + i).addAsync(1));
        if (i % 20 == 0) {
          end(appends.get("entry " + i));
        }
      }
      if (timeout.equals(Eventually.DEADLINE)) {
        appends.forEach((entry, write) -> assertEquals("done", end(write), entry));
      }
      Map<String, CompletableFuture<?>> all = new HashMap<>(appends);
      all.putAll(counts);
      all.values().forEach(ParleyTest::end);
      List<String> there = UnreliableNode.merged(one, other);
      all.forEach(
          (text, write) -> {
            int times = Collections.frequency(there, text);
            switch (end(write)) {
              case "done" -> assertEquals(1, times, text);
              case "UnconfirmedException" -> assertTrue(times <= 1, text);
              default -> assertEquals(0, times, text);
            }
          });
    }
  }

  @Test
  void oneThatNoNodeTakesHarmsNoOther() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(Eventually.DEADLINE, node)) {
      node.freeze();
      List<CompletableFuture<Appended>> writes = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        writes.add(parley.log().appendAsync(i % 40 == 7 ? "poison" : "good", Codec.text()));
      }
      node.thaw();
      for (int i = 0; i < 100; i++) {
        assertEquals(i % 40 == 7 ? "RefusedException" : "done", end(writes.get(i)));
      }
      assertEquals(97, node.entries().size());
    }
  }

  @Test
  void whileANodeIsFrozenWritesGoToTheNextUnlessOnlyItHasTheirKey() throws IOException {
    try (UnreliableNode frozen = new UnreliableNode(1, 0);
        UnreliableNode other = new UnreliableNode(1, 0);
        Parley parley = connect(Eventually.DEADLINE, frozen, other)) {
      freezeInUse(frozen, parley);
      CompletableFuture<Appended> old = parley.log().appendAsync("old", Codec.text(), "key");
      List<CompletableFuture<Appended>> later = new ArrayList<>();
      for (int i = 0; i < 50; i++) {
        later.add(parley.log().appendAsync("later", Codec.text()));
      }
      assertEquals("UnconfirmedException", end(old));
      later.forEach(write -> assertEquals("done", end(write)));
      frozen.thaw();
      assertEquals(0, Collections.frequency(other.entries(), "old"));
      assertEquals(50, Collections.frequency(UnreliableNode.merged(frozen, other), "later"));
    }
  }

  /** The silent node never finishes its first answer. */
  @Test
  void readsGoToTheNextNodeWhileOneIsSilent() throws IOException {
    withShortTimeout(
        Duration.ofSeconds(4),
        timeout -> {
          try (UnreliableNode silent = new UnreliableNode(1, 0);
              UnreliableNode other = new UnreliableNode(1, 0);
              Parley parley = connect(timeout, silent, other)) {
            silent.stall();
            for (int i = 0; i < 100; i++) {
              assertEquals(BigInteger.valueOf(7), parley.counter("x").value());
            }
            assertTrue(silent.asked() < 50, "it was asked: " + silent.asked());
          }
        });
  }

  @Test
  void anApplicationThatDoesLongWorkWhenItHearsOfOneWriteIsToldTheTruthOfTheOthers()
      throws IOException {
    withShortTimeout(
        Duration.ofSeconds(3),
        timeout -> {
          try (UnreliableNode node = new UnreliableNode(1, 0);
              Parley parley = connect(timeout, node)) {
            node.freeze();
            List<CompletableFuture<Appended>> writes = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
              writes.add(parley.log().appendAsync("x", Codec.text()));
            }
            CompletableFuture<String> last = writes.get(10).thenApply(done -> end(writes.get(49)));
            node.thaw();
            assertEquals("done", last.join());
          }
        });
  }

  @Test
  void textIsStoredAsTheBytesThatItsCodecMakes() throws IOException {
    Charset utf16 = StandardCharsets.UTF_16LE;
    Codec<String> codec =
        Codec.of(
            "text/plain;charset=utf-16le", text -> text.getBytes(utf16), b -> new String(b, utf16));
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(Eventually.DEADLINE, node)) {
      parley.log().append("text", codec);
      assertEquals(List.of("t\0e\0x\0t\0"), node.entries());
    }
  }

  @Test
  void whatNobodyTakesEndsInTime() throws IOException {
    withShortTimeout(
        Duration.ofMillis(300),
        timeout -> {
          UnreliableNode gone = new UnreliableNode(1, 0);
          gone.close();
          try (Parley parley = connect(timeout, gone)) {
            assertThrows(UnavailableException.class, () -> parley.log().append("x", Codec.text()));
            assertThrows(UnavailableException.class, () -> parley.counter("x").value());
          }
          try (UnreliableNode silent = new UnreliableNode(1, 0);
              Parley parley = connect(timeout, silent)) {
            freezeInUse(silent, parley);
            UnconfirmedException doubt =
                assertThrows(UnconfirmedException.class, () -> parley.counter("x").add(1));
            assertEquals(silent.uri(), doubt.node());
          }
        });
  }

  /** The node ends the stream after each event. */
  @Test
  void aWatchTellsEachChangeOnceAndTheLastOneWhateverStreamsEnd() throws Exception {
    UnreliableNode gone = new UnreliableNode(1, 0);
    gone.close();
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(Eventually.DEADLINE, gone, node)) {
      parley.log().append("x", Codec.text());
      BlockingQueue<BigInteger> told = new LinkedBlockingQueue<>();
      Watch watch = parley.counter("entries").watch(told::add);
      Watch failing =
          parley
              .counter("entries")
              .watch(
                  value -> {
                    throw new IllegalStateException("an application's fault");
                  });
      for (int i = 1; i <= 20; i++) {
        assertEquals(
            BigInteger.valueOf(i), told.poll(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
        parley.log().append("x", Codec.text());
      }
      assertEquals(
          BigInteger.valueOf(21), told.poll(Eventually.DEADLINE_MINUTES, TimeUnit.MINUTES));
      watch.close();
      failing.close();
    }
  }

  /** The last writes are few compared with the previous request, and no more follow. */
  @Test
  @Tag(Tier.FULL)
  void theLastWritesOfABurstAreSentToo() throws IOException {
    // Ten such payloads fill a request.
    String large = "x".repeat(100_000);
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(Duration.ofSeconds(20), node)) {
      node.takeTime(500_000);
      for (int round = 0; round < 60; round++) {
        List<CompletableFuture<Appended>> writes = new ArrayList<>();
        for (int i = 0; i < 2 + 3 * 10 + 1 + round % 3; i++) {
          writes.add(parley.log().appendAsync(large, Codec.text()));
        }
        writes.forEach(write -> assertEquals("done", end(write)));
      }
    }
  }

  @Test
  void aLoneCallerStartsNoThreadPerWrite() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      // On a kept connection, the fake node's responses wait for delayed acknowledgements.
      node.closeEachConnection();
      long before = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount();
      for (int i = 0; i < 200; i++) {
        parley.log().append("x", Codec.text());
      }
      long started = ManagementFactory.getThreadMXBean().getTotalStartedThreadCount() - before;
      assertTrue(started < 150, "threads started: " + started);
    }
  }

  @Test
  void aWrongPasswordIsReportedAlsoIfTheNodeWasBusyAtFirst() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(node.uri())) {
      node.refuse(503);
      CompletableFuture<?> write = parley.counter("x").addAsync(1);
      Eventually.eventually("it is probed", node::asked, asked -> asked > 1);
      node.refuse(401);
      assertEquals("RefusedException", end(write));
    }
  }

  @Test
  void manyCallersShareRequests() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0);
        Parley parley = connect(Eventually.DEADLINE, node)) {
      List<CompletableFuture<Appended>> writes = new ArrayList<>();
      for (int i = 0; i < 5000; i++) {
        writes.add(parley.log().appendAsync("x", Codec.text()));
      }
      writes.forEach(write -> assertEquals("done", end(write)));
      assertTrue(node.batches().size() < 500, () -> node.batches().toString());
    }
  }

  @Test
  void anAppendGoesToASecondNodeIfItsCallerAllowsIt() throws IOException {
    try (UnreliableNode frozen = new UnreliableNode(1, 0);
        UnreliableNode other = new UnreliableNode(1, 0);
        Parley parley = connect(Eventually.DEADLINE, frozen, other)) {
      freezeInUse(frozen, parley);
      parley
          .log()
          .atLeastOnce()
          .append("urgent", Codec.text(), AppendOptions.DEFAULT.withIdempotencyKey("key"));
      assertEquals(Set.of("urgent"), Set.copyOf(other.entries()));
      assertThrows(
          RefusedException.class, () -> parley.log().atLeastOnce().append("poison", Codec.text()));
    }
  }

  @Test
  void anOpeningPassesANodeThatIsDownAndNeverOneThatMayHaveIt() throws IOException {
    withShortTimeout(
        Duration.ofSeconds(3),
        timeout -> {
          try (UnreliableNode frozen = new UnreliableNode(1, 0);
              UnreliableNode other = new UnreliableNode(1, 0)) {
            UnreliableNode gone = new UnreliableNode(1, 0);
            gone.close();
            try (Parley parley = connect(timeout, gone, frozen, other)) {
              freezeInUse(frozen, parley);
              UnconfirmedException doubt =
                  assertThrows(
                      UnconfirmedException.class,
                      () -> parley.checkpoints().open("c", Set.of("n1")));
              assertEquals(frozen.uri(), doubt.node());
              assertTrue(
                  other.received().stream()
                      .allMatch(one -> one.uri().getPath().endsWith("/status")));
              assertEquals(
                  "r", parley.checkpoints().submit("c", "n1", 1, new byte[1]), "the next call");
            }
          }
        });
  }
}
