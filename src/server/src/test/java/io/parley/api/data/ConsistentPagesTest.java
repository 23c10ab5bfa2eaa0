package io.parley.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Rights;
import io.parley.access.RightsFormat;
import io.parley.api.stream.CellEvents;
import io.parley.api.stream.EventSource;
import io.parley.api.stream.PagedEvents;
import io.parley.api.stream.WatchFormat;
import io.parley.node.CellFeed;
import io.parley.node.state.CellService;
import io.parley.replica.CounterCell;
import io.parley.replica.Counters;
import io.parley.replica.NamedCell;
import io.parley.replica.RefusedException;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.WriteBatch;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A page that is marked as consistent leaves its client with the values after one commit. */
class ConsistentPagesTest {
  private static final Map<String, List<String>> ALL =
      Map.of("counters", List.of("c"), "counter", List.of("events"), "registers", List.of("r"));

  @TempDir private Path folder;
  private ValuesNode node;
  private CellFeed feed;

  /** Runs whenever a stream asks for the node's state, as it does for each name that it reads. */
  private Runnable meanwhile = () -> {};

  /** Tells the feed of a commit that the store shows already. */
  private Runnable unpublished = () -> {};

  private ReplicaState published;

  @BeforeEach
  void open() {
    node = new ValuesNode(folder, Map.of());
    feed = new CellFeed(node.replica.store(), CellFeed.MAX_BYTES);
    published = node.state();
    feed.refreshed(published);
  }

  @AfterEach
  void close() {
    node.close();
  }

  private void store(Consumer<WriteBatch> writes) {
    publish();
    WriteBatch batch = Replicas.write(node.replica, node.now, writes);
    ReplicaState state = node.state();
    unpublished =
        () -> {
          published = state;
          feed.committed(batch.changes(), state);
        };
  }

  private void publish() {
    unpublished.run();
    unpublished = () -> {};
  }

  private void commit(Consumer<WriteBatch> writes) {
    store(writes);
    publish();
  }

  private static void put(WriteBatch batch, String name, String text) {
    batch.put(name, "text/plain", text.getBytes(StandardCharsets.UTF_8));
  }

  /** Keeps the values of a stream. */
  private final class Client {
    final Map<String, String> values = new TreeMap<>();
    final EventSource stream;
    boolean cutOff;
    boolean later;
    int resets;

    Client(WatchQuery query) {
      CellService cells = node.data.cells();
      stream =
          new PagedEvents(
              new CellEvents(
                  query.filters(node.data, node::names, node.reader),
                  Optional.empty(),
                  WatchFormat.PAGES,
                  () -> {
                    meanwhile.run();
                    return published;
                  },
                  cells,
                  feed,
                  () -> later = true),
              () -> cutOff);
    }

    Client() {
      this(WatchQuery.of(ALL));
    }

    /** Reads once, and returns whether that brought a consistent page. */
    boolean read() {
      later = false;
      EventSource.EventPage next = stream.next();
      later |= next.more();
      boolean consistent = false;
      for (EventSource.Event event : next.events()) {
        if ("reset".equals(event.marker())) {
          values.clear();
          resets++;
        } else {
          JsonObject page = Json.createReader(new StringReader(event.data().get())).readObject();
          page.getJsonArray("items").getValuesAs(JsonObject.class).forEach(this::take);
          consistent = page.getBoolean("consistent");
        }
      }
      return consistent;
    }

    private void take(JsonObject item) {
      String name = item.getString("counter", item.getString("register", ""));
      if (item.containsKey("deleted")) {
        values.remove(name);
      } else {
        values.put(name, item.getString("value", item.getString("text", "")));
      }
    }

    /** Reads as long as a node would without another commit; true if it ends consistent. */
    boolean readAll() {
      boolean consistent = read();
      for (int pages = 0; later; pages++) {
        assertTrue(pages < 100, "it ends");
        consistent |= read();
      }
      return consistent;
    }
  }

  /** Commits come between pages and within them. The small limit often detaches the stream. */
  @ParameterizedTest
  @ValueSource(longs = {CellFeed.MAX_BYTES, 6_000})
  void consistentPagesKeepComingUnderConstantWrites(long limit) {
    feed = new CellFeed(node.replica.store(), limit);
    Random random = new Random(limit);
    Map<String, String> model = new TreeMap<>(Map.of("events", "0"));
    List<Map<String, String>> history = new ArrayList<>();
    Consumer<Integer> write =
        size -> {
          store(batch -> random.ints(size, 0, 1200).forEach(i -> change(batch, i, random, model)));
          history.add(new TreeMap<>(model));
          if (random.nextBoolean()) {
            publish();
          }
        };
    write.accept(2500);
    Client client = new Client();
    int[] left = {0};
    meanwhile =
        () -> {
          if (random.nextInt(20) == 0 && left[0]-- > 0) {
            write.accept(4);
          }
        };
    int last = 0;
    for (int pages = 0, marks = 0; marks < 30; pages++) {
      assertTrue(pages < 200, "the stream advances");
      write.accept(pages % 25 == 24 ? 700 : 1 + random.nextInt(12));
      left[0] = 2;
      if (client.read()) {
        int commit = history.lastIndexOf(client.values);
        assertTrue(commit >= last, "page " + pages + " shows the state after a commit");
        last = commit;
        marks++;
      }
      assertTrue(feed.bytes() <= limit);
    }
    meanwhile = () -> {};
    publish();
    client.readAll();
    assertEquals(model, client.values);
    assertEquals(0, client.resets);
    assertEquals(0, feed.bytes());
  }

  private static void change(WriteBatch batch, int i, Random random, Map<String, String> model) {
    String name = (i % 2 == 0 ? "c" : "r") + i;
    int choice = random.nextInt(8);
    if (choice == 0) {
      batch.append("text/plain", new byte[1]);
      model.merge("events", "1", ConsistentPagesTest::sum);
    } else if (choice == 1) {
      var _ = i % 2 == 0 ? Counters.reset(batch, name) : batch.delete(name);
      model.remove(name);
    } else if (i % 2 == 0) {
      batch.increment(name, 1);
      model.merge(name, "1", ConsistentPagesTest::sum);
    } else {
      model.put(name, "v" + random.nextInt());
      put(batch, name, model.get(name));
    }
  }

  private static String sum(String one, String other) {
    return String.valueOf(Long.parseLong(one) + Long.parseLong(other));
  }

  @Test
  void aCommitThatTheWriterHasNotPublishedDelaysTheMark() {
    commit(batch -> List.of("c1", "c2").forEach(name -> batch.increment(name, 1)));
    Client client = new Client(WatchQuery.of(Map.of("counters", List.of("c"))));
    int[] calls = {0};
    meanwhile =
        () -> {
          // The first name has been read by the third call.
          if (++calls[0] == 3) {
            store(batch -> List.of("c1", "c2").forEach(name -> batch.increment(name, 1)));
          }
        };
    for (int i = 0; i < 5; i++) {
      assertFalse(client.read());
      assertTrue(client.later);
    }
    publish();
    assertTrue(client.readAll());
    assertEquals(Map.of("c1", "2", "c2", "2"), client.values);
  }

  @Test
  void aStreamThatHasCaughtUpNeedsNoDatabase() {
    Client client = new Client();
    client.readAll();
    commit(batch -> batch.increment("c1", 2));
    commit(batch -> put(batch, "r1", "a"));
    node.close();
    assertTrue(client.readAll());
    assertEquals(Map.of("events", "0", "c1", "2", "r1", "a"), client.values);
    open();
  }

  @Test
  void theFeedKeepsOnlyTheLatestValuesThatSomebodyWatches() {
    String large = "x".repeat(100_000);
    commit(batch -> put(batch, "r1", large));
    assertEquals(0, feed.bytes());
    List<Client> clients = List.of(new Client(), new Client());
    clients.forEach(Client::readAll);
    commit(batch -> put(batch, "other", large));
    assertEquals(0, feed.bytes());
    commit(batch -> put(batch, "r1", large));
    commit(batch -> put(batch, "r1", large));
    assertEquals(1, feed.bytes() / large.length());
    commit(batch -> batch.delete("r1"));
    assertEquals(0, feed.bytes() / large.length());
    clients.forEach(client -> client.stream.close());
    commit(batch -> put(batch, "r1", large));
    assertEquals(0, feed.bytes());
  }

  @Test
  void anExpiryAndAResetArriveEvenIfTheyArePurgedBeforeTheyAreSent() {
    commit(batch -> batch.increment("c1", 1));
    commit(batch -> batch.put("r1", "text/plain", new byte[] {'a'}, node.now + 1000));
    Client client = new Client();
    client.readAll();
    node.now += 1000;
    commit(batch -> batch.write(batch.register("r1").orElseThrow()::expiry));
    commit(batch -> Counters.reset(batch, "c1"));
    commit(batch -> tombstones(node.replica).forEach(batch.pruner()::purge));
    assertTrue(client.readAll());
    assertEquals(Map.of("events", "0"), client.values);
    assertEquals(0, client.resets);
  }

  @Test
  void aValueThatReconciliationRemovesEndsInAReset() {
    Replica peer = Replicas.open("n2");
    Client client = new Client();
    client.readAll();
    Replicas.write(peer, batch -> batch.increment("c1", 1));
    commit(batch -> merge(peer, batch));
    client.readAll();
    assertEquals("1", client.values.get("c1"));
    Replicas.write(peer, batch -> Counters.reset(batch, "c1"));
    Replicas.write(peer, batch -> tombstones(peer).forEach(batch.pruner()::purge));
    commit(batch -> merge(peer, batch));
    commit(batch -> batch.pruner().dropDeleted(batch.named(CounterCell.KIND, "c1").get(0)));
    commit(batch -> batch.pruner().reconciled(peer.state().current()));
    assertTrue(client.readAll());
    assertEquals(Map.of("events", "0"), client.values);
  }

  private void merge(Replica peer, WriteBatch batch) {
    try {
      batch.apply(Replicas.page(peer, node.replica).deltas(), Set.of(), origin -> Long.MAX_VALUE);
    } catch (RefusedException e) {
      throw new AssertionError(e);
    }
  }

  private static List<NamedCell> tombstones(Replica replica) {
    ReplicaState state = replica.state();
    return replica.store().tombstones(state.current(), 0, state.version(state.current()), 100);
  }

  @Test
  void aRestrictedUserGetsOnlyWhatItMayRead() {
    Rights rights = RightsFormat.of(Map.of("readNames", List.of("c.")));
    Client client = new Client(WatchQuery.of(Map.of("counters", List.of(""))).within(rights));
    client.readAll();
    commit(
        batch -> {
          List.of("c.mine", "secret").forEach(name -> batch.increment(name, 1));
          batch.append("text/plain", new byte[1]);
        });
    assertTrue(client.readAll());
    assertEquals(Map.of("c.mine", "1"), client.values);
  }

  @Test
  void anEmptyPageSaysThatTheNodeIsCutOff() {
    Client client = new Client();
    client.readAll();
    client.cutOff = true;
    assertEquals(
        List.of("{\"items\":[],\"consistent\":true,\"cutOff\":true}"),
        client.stream.next().events().stream().map(event -> event.data().get()).toList());
    assertEquals(List.of(), client.stream.next().events());
  }
}
