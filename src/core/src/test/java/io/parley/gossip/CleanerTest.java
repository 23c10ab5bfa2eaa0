package io.parley.gossip;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.Counters;
import io.parley.replica.Digest;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.GroupEpoch;
import io.parley.replica.Identity;
import io.parley.replica.MaxCell;
import io.parley.replica.NewEntry;
import io.parley.replica.PartitionCell;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.Pruner;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StateRef;
import io.parley.replica.Usage;
import io.parley.retention.Cleaner;
import io.parley.retention.Erasures;
import io.parley.retention.Hold;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The cases of retention and erasure that {@link RetentionWorld} does not produce. */
class CleanerTest {

  private static final long HOUR = TimeUnit.HOURS.toMicros(1);
  private static final String STREAM = "sales";

  private final List<Server> all = Server.group(2);
  private final Server node = all.get(0);
  private final Map<Server, Cleaner> cleaners = new HashMap<>();

  private Cleaner cleaner(Server server) {
    return cleaners.computeIfAbsent(
        server,
        same ->
            new Cleaner(
                server.replica,
                server.gossip,
                server.store.index(),
                key -> Optional.empty(),
                new Cleaner.Options(Duration.ofHours(1), Duration.ofHours(3), () -> 3)));
  }

  private void run(long micros) {
    Server.settle(all);
    all.forEach(server -> server.elapsed += micros);
    for (int i = 0; i < 8; i++) {
      Server.round(all);
      all.forEach(server -> server.turn(batch -> cleaner(server).step(batch, batch.now())));
    }
  }

  private void append(int count, boolean ids) {
    node.turn(
        batch ->
            IntStream.range(0, count)
                .forEach(
                    i ->
                        batch.append(
                            new NewEntry(
                                STREAM,
                                "a/b",
                                new byte[1],
                                new EntryAttributes(
                                    "key", ids ? new Identity("id" + i, null, 0) : null, null)))));
  }

  private void keepForAnHour() {
    node.turn(
        new StreamPolicy(STREAM, new RetentionLimits(HOUR, 0, 0), RetentionLimits.NONE, true)
            ::write);
  }

  private void assertKept(long bodies, long firstSequence, Hold.Kind... holds) {
    for (Server server : all) {
      assertEquals(bodies, server.store.index().streams().get(STREAM).entries());
      assertEquals(firstSequence, server.store.firstSequence(node.replica.state().current()));
      assertEquals(
          List.of(holds), cleaner(server).status().holds().stream().map(Hold::kind).toList());
    }
  }

  @Test
  void entriesExpireByAgeAndThenNothingMoreIsWritten() {
    append(600, false);
    keepForAnHour();
    run(HOUR / 2);
    append(5, false);
    run(0);
    assertKept(605, 0);
    run(HOUR / 2);
    assertKept(5, 512);
    long commits = node.store.commits();
    run(0);
    assertEquals(commits, node.store.commits());
  }

  @Test
  void headersWithIdsStayAsLongAsDuplicatesAreRecognised() {
    append(600, true);
    keepForAnHour();
    run(2 * HOUR);
    assertKept(0, 0, Hold.Kind.IDENTITY);
    run(HOUR);
    assertKept(0, 512);
  }

  @Test
  void aLargeErasureIsFinishedByANewCleanerAndItsHeadersExpireLater() {
    append(2 * Pruner.MAX_ERASED + 1, false);
    Server.settle(all);
    node.turn(
        batch -> assertTrue(Erasures.key(batch, node.store, "key", null, "request", null).more()));
    all.forEach(server -> server.committer.abandon());
    keepForAnHour();
    run(0);
    assertKept(0, 0);
    run(HOUR);
    assertKept(0, 2 * Pruner.MAX_ERASED);
  }

  @Test
  void aKeptStateAndAParkedEntryHoldWhatTheyNeed() {
    append(10, false);
    node.turn(
        batch ->
            batch.write(
                stamp ->
                    new GroupCell(
                        stamp,
                        "g",
                        1,
                        0,
                        1,
                        false,
                        new GroupDefinition(List.of(STREAM), 1, 0, 1, 1, 2),
                        List.of(),
                        0)));
    keepForAnHour();
    run(2 * HOUR);
    assertKept(10, 0, Hold.Kind.GROUP);
    store(checkpoint(10), checkpoint(3));
    assertKept(7, 0, Hold.Kind.STATE);
    store(
        checkpoint(
            10, new FailedEntry(new EntryRef(node.replica.state().current(), 9), 1, "e", 0, true)));
    assertKept(2, 0, Hold.Kind.PARKED);
  }

  private PartitionCheckpoint checkpoint(long version, FailedEntry... parked) {
    return new PartitionCheckpoint(
        version,
        0,
        "m",
        VersionVector.EMPTY.with(node.replica.state().current(), version),
        List.of(new StateRef("s", 1, 10, Hash.sha256())),
        List.of(parked));
  }

  private void store(PartitionCheckpoint... kept) {
    GroupEpoch epoch = node.store.only(GroupCell.KIND, "g").orElseThrow().epoch();
    node.turn(
        batch ->
            batch.write(
                stamp ->
                    new PartitionCell(
                        stamp, "g/0", epoch, VersionVector.EMPTY, List.of(kept), 0, 0)));
    run(0);
  }

  @Test
  void tombstonesWaitForTheirAgeAndForNodesThatOnlyAPeerKnows() {
    node.turn(
        batch -> {
          batch.increment("c", 5);
          Counters.reset(batch, "c");
          MaxCell.raise(batch, "m", 5);
          MaxCell.reset(batch, "m");
          batch.put("r", "a/b", new byte[1], batch.now() + 1);
        });
    run(0);
    Origin origin = node.replica.state().current();
    Digest digest = node.replica.digest();
    all.get(1).gossip.report(new NodeReport("", 0, "", 0, 0, Hash.sha256(), 0, 2));
    run(HOUR);
    assertEquals(3, node.store.tombstones(origin, 0, node.version(), 10).size());
    node.gossip.remove("n2");
    run(0);
    for (Server server : all) {
      assertEquals(Usage.NONE, server.replica.state().usage());
      assertEquals(digest, server.replica.digest());
    }
  }
}
