package io.parley.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.stream.CellEvents;
import io.parley.api.stream.EventSource;
import io.parley.api.stream.WatchFormat;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.node.CellFeed;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.ForkComparison;
import io.parley.replica.NamedCell;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.history.MovedRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No watcher keeps a deleted value, even if it never sees the tombstone. */
class WatchedDeletionsTest {
  private Optional<VersionVector> lastId = Optional.empty();
  private ValuesNode node;
  private CellFeed feed;

  @TempDir private Path folder;

  @BeforeEach
  void open() {
    node = new ValuesNode(folder, Map.of());
    feed = new CellFeed(node.replica.store(), CellFeed.MAX_BYTES);
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void resetsAndExpiryAreEventsAlsoAfterThePurge() {
    node.batch(
        true,
        "{'op':'increment','name':'x'}",
        "{'op':'raise','name':'x','value':1}",
        "{'op':'put','name':'x','text':'a','expires':'1s'}");
    List<String> names = List.of("x", "never written");
    var query = Map.of("counter", names, "maximum", names, "register", names);
    CellEvents live = watch(query, Optional.empty());
    assertTrue(read(live).get(2).contains("'expires':"));
    node.batch(true, "{'op':'resetCounter','name':'x'}", "{'op':'resetMaximum','name':'x'}");
    String counter = "{'counter':'x','deleted':true,'value':'0'}";
    String maximum = "{'maximum':'x','deleted':true}";
    assertEquals(List.of(counter, maximum), read(live));

    node.now += 1_000_000;
    String expired = "'expired':true,'deleted':true}";
    assertTrue(read(watch(query, Optional.empty())).get(2).endsWith(expired));
    write(batch -> batch.write(batch.register("x").orElseThrow()::expiry));
    assertTrue(read(live).get(0).endsWith(expired));

    purge(node.replica);
    assertEquals(List.of(), read(live));
    assertEquals(List.of("synced"), read(watch(query, lastId)));
    assertEquals(
        List.of(counter, maximum, "{'register':'x','deleted':true,'stamp':''}", "synced"),
        read(watch(query, Optional.empty())));
  }

  @Test
  void laggingOrResumingBelowAPurgeStartsOver() {
    write(batch -> List.of("c1", "c2").forEach(name -> batch.increment(name, 1)));
    CellEvents lagging = counters(Optional.empty());
    assertEquals(List.of(one("c1"), one("c2"), "synced"), read(lagging));
    write(batch -> Counters.reset(batch, "c1"));
    purge(node.replica);
    List<String> again = List.of("reset", one("c2"), "synced");
    assertEquals(again, read(counters(lastId)));
    assertEquals(again, read(lagging));
    assertEquals(List.of(), read(lagging));
  }

  @Test
  void resumingBelowAPurgeStartsOverAfterARestartToo() {
    write(batch -> List.of("c1", "c2").forEach(name -> batch.increment(name, 1)));
    read(counters(Optional.empty()));
    Optional<VersionVector> beforeThePurge = lastId;
    write(batch -> Counters.reset(batch, "c1"));
    purge(node.replica);
    node.close();
    open();

    assertEquals(List.of("reset", one("c2"), "synced"), read(counters(beforeThePurge)));
    assertEquals(List.of("synced"), read(counters(lastId)));
  }

  @Test
  void aLongListingKeepsAheadOfThePurges() {
    write(
        batch -> {
          for (int i = 0; i < 400; i++) {
            batch.increment("c" + i, 1);
          }
        });
    CellEvents slow = counters(Optional.empty());
    for (int i = 0; i < 4; i++) {
      write(batch -> batch.delete("other"));
      assertTrue(slow.next().events().stream().allMatch(event -> event.marker() == null));
      purge(node.replica);
    }
    assertTrue(read(slow).contains("synced"));
    assertEquals(List.of(), read(slow));
  }

  @Test
  void reconciliationStartsOverAndGivesNoIdToResumeFrom() {
    Replica peer = Replicas.open("n2");
    Replicas.write(peer, batch -> batch.increment("c1", 1));
    Replicas.merge(node.replica, peer, 1 << 16);
    CellEvents live = counters(Optional.empty());
    assertEquals(List.of(one("c1"), "synced"), read(live));
    Replicas.write(peer, batch -> Counters.reset(batch, "c1"));
    purge(peer);
    Replicas.merge(node.replica, peer, 1 << 16);
    assertEquals(List.of("reset", one("c1"), "synced"), read(live));
    Optional<VersionVector> withDeletedValue = lastId;
    assertEquals(List.of(), read(live));

    write(batch -> batch.pruner().dropDeleted(batch.named(CounterCell.KIND, "c1").get(0)));
    assertEquals(List.of("reset", "synced"), read(live));
    write(batch -> batch.pruner().reconciled(peer.state().current()));
    assertEquals(List.of("reset", "synced"), read(live));
    assertEquals(List.of("synced"), read(counters(lastId)));
    assertEquals(List.of("reset", "synced"), read(counters(withDeletedValue)));
  }

  @Test
  void aGivenUpSideOfAForkStartsWatchersOver() {
    write(batch -> batch.increment("c1", 1));
    CellEvents live = counters(Optional.empty());
    assertEquals(List.of(one("c1"), "synced"), read(live));
    Optional<VersionVector> before = lastId;
    Replica peer = Replicas.open("n2");
    MovedRange range = new MovedRange(node.replica.state().current(), 0, 1, 1, 0, false);
    Replicas.write(peer, batch -> ForkComparison.record(range, batch));
    Replicas.merge(node.replica, peer, 1 << 16);
    assertTrue(read(counters(before)).containsAll(List.of("reset", one("c1"))));
    assertTrue(read(live).containsAll(List.of("reset", one("c1"))));
    assertEquals(List.of("synced"), read(counters(lastId)));
  }

  private static String one(String counter) {
    return "{'counter':'" + counter + "','value':'1'}";
  }

  private void write(Consumer<WriteBatch> writes) {
    Replicas.write(node.replica, node.now, writes);
  }

  private static void purge(Replica replica) {
    Origin own = replica.state().current();
    List<NamedCell> all = replica.store().tombstones(own, 0, replica.state().version(own), 100);
    Replicas.write(replica, batch -> all.forEach(batch.pruner()::purge));
  }

  private CellEvents counters(Optional<VersionVector> after) {
    return watch(Map.of("counters", List.of("c")), after);
  }

  private CellEvents watch(Map<String, List<String>> query, Optional<VersionVector> after) {
    var filters = WatchQuery.of(query).filters(node.data, node::names, node.reader);

    return new CellEvents(
        filters, after, WatchFormat.SYNCED_DATA, node::state, node.data.cells(), feed, () -> {});
  }

  private List<String> read(CellEvents stream) {
    List<String> texts = new ArrayList<>();
    EventSource.EventPage page;
    // The feed hears of no commit here, so each stream has to find the changes in the store.
    feed.refreshed(node.state());
    do {
      page = stream.next();
      for (EventSource.Event event : page.events()) {
        String data = event.data().get().replace('"', '\'');
        texts.add(event.marker() == null ? data : event.marker());
        lastId = event.id() == null ? lastId : Optional.of(event.id());
      }
    } while (page.more());

    return texts;
  }
}
