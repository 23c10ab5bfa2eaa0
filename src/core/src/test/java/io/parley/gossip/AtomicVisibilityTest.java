package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.gossip.internal.recovery.LossRecovery;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** I13: a peer shows all of a commit or nothing, however it arrives. */
class AtomicVisibilityTest {
  private final List<Server> group = Server.group(3);
  private final Server writer = group.get(0);
  private final Server reader = group.get(1);
  private final Server relay = group.get(2);

  /** The reader's sum of both accounts, and its number of entries, after each message. */
  private final Set<Long> sums = new TreeSet<>();

  private final Set<Long> entries = new TreeSet<>();

  private void transfer(String from, String to, int appends) {
    writer.turn(
        batch -> {
          batch.increment(to, 100);
          IntStream.range(0, appends).forEach(i -> batch.append("a/b", new byte[200_000]));
          batch.decrement(from, 100);
        });
  }

  private void observe() {
    WriteBatch view = reader.replica.begin(0);
    sums.add(
        Stream.of("a", "b", "c").mapToLong(name -> view.counter(name).value().longValue()).sum());
    entries.add(reader.replica.state().entries());
  }

  /** Delivers what the reader and one peer send each other, except what is lost. */
  private void deliver(Server peer, Predicate<Message> lost) {
    observe();
    while (!peer.outbox.isEmpty() || !reader.outbox.isEmpty()) {
      for (Server from : List.of(peer, reader)) {
        Server to = from == peer ? reader : peer;
        for (Server.Sent sent : from.take()) {
          if (sent.to().equals(to.id) && !lost.test(sent.message())) {
            to.receive(sent.message());
            observe();
          }
        }
      }
    }
  }

  private void pull(Server peer, Predicate<Message> lost) {
    peer.take();
    group.forEach(server -> server.elapsed += LossRecovery.PAGE_MICROS);
    reader.round();
    deliver(peer, lost);
  }

  private void assertShown(Long... sizes) {
    assertEquals(Set.of(0L), sums);
    assertEquals(Set.of(sizes), entries);
    assertEquals(writer.replica.digest(), reader.replica.digest());
  }

  @Test
  void aCommitOfSeveralPushesAppearsAtOnce() {
    transfer("b", "a", 12);
    deliver(writer, message -> false);
    assertShown(0L, 12L);
  }

  @Test
  void aCommitOfSeveralPagesAppearsAtOnce() {
    transfer("b", "a", 6);
    pull(writer, message -> false);
    assertShown(0L, 6L);
  }

  @Test
  void aCommitWaitsForTheCellThatReplacedPartOfIt() {
    transfer("b", "a", 0);
    IntStream.range(0, 6)
        .forEach(i -> writer.turn(batch -> batch.append("a/b", new byte[200_000])));
    transfer("b", "c", 0);
    pull(writer, message -> false);
    assertShown(0L, 6L);
  }

  @Test
  void aLostPageIsRequestedAgain() {
    transfer("b", "a", 6);
    pull(writer, PageRequest.class::isInstance);
    assertEquals(Set.of(0L), entries);
    pull(writer, message -> false);
    assertShown(0L, 6L);
  }

  @Test
  void thePollsOfADrainDoNotRestartATransfer() {
    transfer("b", "a", 6);
    pull(writer, PageRequest.class::isInstance);
    writer.gossip.pollPeers(new ClockReading(Replicas.NOW + writer.elapsed, writer.elapsed));
    reader.receive(writer.take(Message.class).get(0));
    reader.take();
    reader.elapsed += LossRecovery.PAGE_MICROS;
    reader.round();
    assertEquals(1, reader.take(PageRequest.class).size());
  }

  @Test
  void relayedPagesWaitUntilTheWriterHasAnnouncedThem() {
    transfer("b", "a", 6);
    transfer("b", "c", 0);
    Message lastPush = writer.outbox.get(writer.outbox.size() - 1).message();
    Server.settle(List.of(writer, relay));
    pull(relay, message -> false);
    assertEquals(Set.of(0L), entries);
    reader.receive(lastPush);
    observe();
    assertShown(0L, 6L);
  }

  @Test
  void aPlainLogIsCommittedPageByPageBetweenCommits() {
    for (int i = 0; i < 3; i++) {
      writer.turn(
          batch -> IntStream.range(0, 3).forEach(k -> batch.append("a/b", new byte[100_000])));
    }
    pull(writer, message -> false);
    assertShown(0L, 3L, 6L, 9L);
  }

  @Test
  void i8ABacklogAboveTheLimitStillArrivesAndNoCommitsEntriesAreDivided() {
    IntStream.range(0, 40).forEach(i -> transfer("b", "a", 3));
    pull(writer, message -> false);
    assertEquals(writer.replica.digest(), reader.replica.digest());
    assertTrue(
        entries.size() > 2 && entries.stream().allMatch(size -> size % 3 == 0), entries::toString);
  }
}
