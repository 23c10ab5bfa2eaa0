package io.parley.node.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockStatus;
import io.parley.gossip.Fork;
import io.parley.gossip.GossipStatistics;
import io.parley.gossip.GossipStatus;
import io.parley.gossip.Peer;
import io.parley.gossip.PeerClock;
import io.parley.merkle.Hash;
import io.parley.persistence.Database;
import io.parley.persistence.LocalTransactions;
import io.parley.persistence.admin.ClusterEvent;
import io.parley.persistence.admin.ClusterEvent.Kind;
import io.parley.persistence.admin.StoredClusterEvents;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the watch detects and stores changes between two polls. */
class ClusterWatchTest {
  private static final Origin SELF = new Origin("n1", 1);
  private static final PeerClock RIGHT =
      new PeerClock(OptionalLong.of(0), true, OptionalLong.empty());
  private static final PeerClock WRONG =
      new PeerClock(OptionalLong.of(-60_000_000), false, OptionalLong.empty());
  private static final PeerClock UNKNOWN =
      new PeerClock(OptionalLong.empty(), true, OptionalLong.empty());
  private static final GossipStatus WELL = status(RIGHT, Map.of());

  private final List<ClusterEvent> events = new ArrayList<>();
  private final ClusterWatch watch = new ClusterWatch(events::add, SELF);
  private long time = 7;

  private static GossipStatus status(PeerClock clock, Map<String, List<Fork>> forks) {
    return new GossipStatus(
        true,
        new GossipStatistics(0, 0, 0, 0, 0, 0, 0, Map.of()),
        List.of(
            new Peer(
                "n2",
                "",
                Peer.State.LIVE,
                true,
                true,
                1,
                1,
                VersionVector.empty(),
                clock,
                Optional.empty())),
        List.of(),
        forks,
        Set.of(),
        new ClockStatus(0, false, OptionalLong.empty()));
  }

  private static List<NodeView> n2(Presence presence) {
    return List.of(
        new NodeView(
            "n2",
            false,
            presence,
            OptionalLong.of(1),
            Optional.empty(),
            VersionVector.empty(),
            NodeView.Lag.NONE));
  }

  /** Returns the kinds of events that this observation produces. */
  private List<Kind> look(
      Origin own, List<NodeView> others, GossipStatus status, String... problems) {
    events.clear();
    watch.look(time, own, others, status, List.of(problems));
    return events.stream().map(ClusterEvent::kind).toList();
  }

  private List<Kind> look(Presence presence) {
    return look(SELF, n2(presence), WELL);
  }

  private List<Kind> look(String... problems) {
    return look(SELF, List.of(), WELL, problems);
  }

  @Test
  void eachChangeIsToldOnce() {
    assertEquals(List.of(Kind.STARTED), look("node: still joining"));
    assertEquals(List.of(Kind.JOINED, Kind.READY), look(Presence.LIVE));
    assertEquals(List.of(), look(Presence.LIVE));
    assertEquals(List.of(Kind.LEFT), look(Presence.GONE));
    assertEquals(List.of(), look(Presence.GONE));
    assertEquals(List.of(Kind.BACK), look(Presence.LIVE));
    assertEquals(List.of(Kind.SILENT), look(Presence.SILENT));

    List<NodeView> live = n2(Presence.LIVE);
    assertEquals(List.of(Kind.BACK, Kind.CLOCK_WRONG), look(SELF, live, status(WRONG, Map.of())));
    assertEquals("The clock of n2 is PT1M behind the time that n1 goes by", events.get(1).text());
    assertEquals(List.of(), look(SELF, live, status(UNKNOWN, Map.of())), "nobody knows");
    assertEquals(List.of(Kind.CLOCK_RIGHT), look(SELF, live, WELL));

    Fork fork = new Fork(SELF, 3, Hash.sha256(new byte[1]), Hash.sha256(new byte[2]));
    GossipStatus forked = status(RIGHT, Map.of("n2", List.of(fork)));
    assertEquals(List.of(Kind.FORK), look(SELF, live, forked));
    assertEquals(List.of(), look(SELF, live, forked));
    assertEquals(List.of(), look(SELF, live, WELL));
    assertEquals(List.of(), look(SELF, live, forked), "it was only looked for anew");
    time += TimeUnit.HOURS.toMicros(1);
    assertEquals(List.of(Kind.FORK), look(SELF, live, forked));
    assertEquals(List.of(Kind.INCARNATION), look(new Origin("n1", 2), live, WELL));
  }

  @Test
  void whoCannotJoinHasAProblemAfterAWhile() {
    String problem = "node: takes no writes";
    assertEquals(List.of(Kind.STARTED), look(problem));
    assertEquals(List.of(), look(problem));
    time += TimeUnit.MINUTES.toMicros(1);
    assertEquals(List.of(Kind.NOT_READY), look(problem));
    assertEquals(List.of(), look(problem));
  }

  @Test
  void readinessIsToldWhenItEndsAndNotForEachWordOfItsReason() {
    look();
    assertEquals(List.of(Kind.NOT_READY), look("the store: locked for 1 s"));
    assertEquals("n1 is not ready: the store: locked for 1 s", events.get(0).text());
    assertEquals(List.of(), look("the store: locked for 2 s"));
    assertEquals(List.of(Kind.NOT_READY), look("clock: wrong"));
    assertEquals(List.of(Kind.READY), look());
  }

  @Test
  void whatHappenedIsKeptTheNewestFirstAndBounded(@TempDir Path folder) {
    try (Database database = Database.h2(folder)) {
      StoredClusterEvents stored =
          new StoredClusterEvents(database.factory(), new LocalTransactions(database.factory()));
      look();
      EventJournal journal = new EventJournal(stored);
      events.forEach(journal::add);
      journal.flush();
      assertEquals(
          List.of(Kind.READY, Kind.STARTED),
          journal.before(Long.MAX_VALUE, 9).stream().map(ClusterEvent::kind).toList());
      stored.add(events, 3);
      List<ClusterEvent> kept = journal.before(Long.MAX_VALUE, 9);
      assertEquals(List.of(4L, 3L, 2L), kept.stream().map(ClusterEvent::id).toList());
      assertEquals(List.of(2L), journal.before(3, 9).stream().map(ClusterEvent::id).toList());
    }
  }
}
