package io.parley.client;

import static io.parley.client.ParleyTest.connect;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.client.UnreliableNode.Fault;
import io.parley.client.internal.http.Levels;
import io.parley.it.Tier;
import io.parley.it.support.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes that wait for other nodes. */
class LevelsTest {
  @Test
  void aWriteBelowItsLevelIsReportedAndNotRepeated() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        UnreliableNode other = new UnreliableNode(1, 0).named("n2");
        Parley parley = connect(node.uri(), other.uri())) {
      List.of(node, other).forEach(one -> one.reachLevels(false));
      EventLog log = parley.log().withLevel(ReplicationLevel.ALL);
      node.failNext(Fault.LOST_AFTER);
      NotReplicatedException stored =
          assertThrows(
              NotReplicatedException.class,
              () -> log.append("a", Codec.text(), AppendOptions.DEFAULT.withIdempotencyKey("key")));
      assertEquals(List.of("n1", "n9"), stored.nodes());
      assertThrows(NotReplicatedException.class, () -> log.atLeastOnce().append("b", Codec.text()));
      assertThrows(
          NotReplicatedException.class,
          () -> parley.counter("c").withLevel(ReplicationLevel.of(3)).add(1));
      assertThrows(
          NotReplicatedException.class,
          () ->
              parley
                  .checkpoints()
                  .withLevel(ReplicationLevel.ALL)
                  .submit("c", "n1", 1, new byte[1]));
      parley.log().append("d", Codec.text());
      assertEquals(List.of("a", "b", "c", "d"), UnreliableNode.merged(node, other));
    }
  }

  @Test
  void theClientsLevelAppliesToWritesThatHaveNoneOfTheirOwn() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        Parley parley =
            Parley.at(node.uri())
                .login("test", "test")
                .timeout(Eventually.DEADLINE)
                .level(ReplicationLevel.MAJORITY)
                .connect()) {
      Register<String> register = parley.register("r", Codec.text());
      register.put("a");
      register.withLevel(ReplicationLevel.ONE).put("b");
      register.withLevel(ReplicationLevel.ALL.within(Duration.ofSeconds(3))).put("c");
      parley.counter("x").value();
      assertEquals(List.of("majority wait=10", "all wait=3"), node.levels());
    }
  }

  @Test
  @Tag(Tier.FULL)
  void queuedWritesWithALevelLeaveAFrozenNode() throws IOException {
    try (UnreliableNode node = new UnreliableNode(1, 0).named("n1");
        UnreliableNode other = new UnreliableNode(1, 0).named("n2");
        Parley parley = connect(node.uri(), other.uri())) {
      EventLog log = parley.log().withLevel(ReplicationLevel.MAJORITY);
      log.append("first", Codec.text());
      node.freeze();
      List<CompletableFuture<Appended>> writes =
          IntStream.range(0, 10).mapToObj(i -> log.appendAsync("later", Codec.text())).toList();
      writes.get(9).join();
      node.thaw();
      writes.forEach(CompletableFuture::join);
      assertEquals(11, UnreliableNode.merged(node, other).size());
    }
  }

  @Test
  void theNodeStopsWaitingBeforeTheCallerDoes() {
    assertEquals("wait=2", Levels.preference(ReplicationLevel.ALL, Duration.ofSeconds(3)));
  }

  @Test
  void invalidLevelsAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> ReplicationLevel.of(0));
    assertThrows(IllegalArgumentException.class, () -> ReplicationLevel.parse("most"));
    assertThrows(
        IllegalArgumentException.class, () -> ReplicationLevel.ALL.within(Duration.ofSeconds(26)));
  }
}
