package io.parley.api.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.crdt.VersionVector;
import io.parley.node.checkpoint.CheckpointNodes;
import io.parley.node.config.Settings;
import io.parley.node.state.BatchService;
import io.parley.node.state.CellService;
import io.parley.node.state.CounterService;
import io.parley.node.state.Precondition;
import io.parley.node.state.RegisterService;
import io.parley.node.state.StorageLimits;
import io.parley.node.writer.Write;
import io.parley.persistence.query.NamedCellReader;
import io.parley.persistence.query.NamedCounter;
import io.parley.persistence.query.NamedPage;
import io.parley.persistence.query.RegisterHead;
import io.parley.replica.CellKind;
import io.parley.replica.CounterCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.ReplicaState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A watcher ends up with the current state, even if it switches nodes or loses events. */
class CellEventsTest {
  private static final int NAMES = 130;

  @TempDir private Path folder;
  private CheckpointNodes nodes;

  /** Whether another page was asked for. */
  private boolean later;

  private final Map<String, Services> services = new HashMap<>();

  /** The services behind a node's API. */
  private record Services(
      CheckpointNodes.Member node,
      CellService cells,
      CounterService counters,
      RegisterService registers,
      NamedCellReader reader) {
    static Services of(CheckpointNodes.Member node) {
      StorageLimits limits = StorageLimits.of(Settings.read(name -> Optional.empty(), node.name));
      CellService cells = new CellService(node.writer, node.store, limits);
      return new Services(
          node,
          cells,
          new CounterService(node.writer, cells),
          new RegisterService(node.store, limits, () -> 0),
          new NamedCellReader(node.database.store()));
    }

    void commit(Write<?> write) {
      new BatchService(node.writer).commit(write).toCompletableFuture().join();
    }

    Optional<String> read(CellKind<?> kind, String name) {
      return kind.equals(CounterCell.KIND)
          ? counters.read(name).map(counter -> name + "=" + counter.value())
          : registers.read(name).map(cell -> name + "=" + (cell.deleted() ? "" : cell.version()));
    }
  }

  private record Kind(Services at, CellKind<?> kind) implements Watchable {
    @Override
    public NamedPage<String> names(String prefix, String after, int max) {
      return kind.equals(CounterCell.KIND)
          ? at.reader.counters(at.node.writer.state(), prefix, after, max).map(NamedCounter::name)
          : at.reader.registers(0, prefix, after, max).map(RegisterHead::name);
    }

    @Override
    public List<String> ofTheLog() {
      return kind.equals(CounterCell.KIND) ? List.of("events") : List.of();
    }

    @Override
    public Optional<String> json(String name, List<? extends NamedCell> cells, ReplicaState state) {
      return kind.equals(CounterCell.KIND)
          ? CounterService.value(name, cells.stream().map(CounterCell.class::cast).toList(), state)
              .map(value -> name + "=" + value)
          : cells.stream()
              .findFirst()
              .map(cell -> name + "=" + (cell.live() ? cell.version() : ""));
    }
  }

  @BeforeEach
  void start() {
    nodes = new CheckpointNodes(folder, "n1", "n2");
    List.of("n1", "n2").forEach(name -> services.put(name, Services.of(nodes.node(name))));
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private CellEvents watch(Services at, Optional<VersionVector> after) {
    return new CellEvents(
        List.of(
            new WatchFilter(new Kind(at, CounterCell.KIND), Set.of("events", "c7"), Set.of("c1")),
            new WatchFilter(new Kind(at, RegisterCell.KIND), Set.of("r7"), Set.of("r1"))),
        after,
        WatchFormat.PLAIN,
        at.node.writer::state,
        at.cells,
        at.node.feed,
        () -> later = true);
  }

  private static void write(Services at, Random random) {
    String name = String.valueOf(random.nextInt(NAMES));
    switch (random.nextInt(8)) {
      case 0 -> at.commit(at.registers.deleting("r" + name, Precondition.NONE));
      case 1, 2, 3 ->
          at.commit(at.registers.putting("r" + name, "text/plain", new byte[1], Precondition.NONE));
      case 4 -> at.node.writer.submit(batch -> batch.append("text/plain", new byte[1]), 1).join();
      default -> at.commit(at.counters.incrementing("c" + name, 1));
    }
  }

  /** A client that remembers what it got, and where to resume. */
  private final class Client {
    private final Random random;

    private final Map<String, String> seen = new TreeMap<>();
    private VersionVector position;
    private CellEvents changes;

    Client(Random random) {
      this.random = random;

      this.changes = watch(services.get("n1"), Optional.empty());
    }

    /** Reads a page. A broken connection may lose the end of the page. */
    boolean read(boolean lossy) {
      later = false;
      EventSource.EventPage page = changes.next();
      int lost = lossy && random.nextInt(4) == 0 ? random.nextInt(page.events().size() + 1) : 0;
      for (EventSource.Event event : page.events().subList(0, page.events().size() - lost)) {
        String data = event.data().get();
        if (event.marker() == null) {
          seen.put(data.substring(0, data.indexOf('=')), data);

        } else if (event.marker().equals("reset")) {
          seen.clear();
        }
        position = event.id() == null ? position : event.id();
      }
      if (lost > 0) {
        if (position == null) {
          // The client starts over and gets no events for deletions that it missed.
          seen.clear();
        }
        changes = watch(services.get("n" + (1 + random.nextInt(2))), Optional.ofNullable(position));
      }
      return page.more() || later;
    }

    void readAll() {
      for (int pages = 0; read(false); pages++) {
        assertTrue(pages < 100, "it ends");
      }
    }
  }

  @Test
  void whoeverWatchesEndsWithWhatIsThere() {
    Random random = new Random(1);
    for (int round = 0; round < Trials.of(6); round++) {
      Client client = new Client(random);
      for (int i = 0; i < 150; i++) {
        write(services.get("n" + (1 + random.nextInt(2))), random);
        if (random.nextInt(10) == 0) {
          nodes.settle();
        }
        if (random.nextInt(3) == 0) {
          client.read(true);
        }
      }
      nodes.settle();
      client.readAll();
      client.seen.values().removeIf(data -> data.endsWith("="));
      assertEquals(there(), client.seen, "round " + round);
    }
  }

  /** The second node lacks an increment that the client has seen, and counts without it. */
  @Test
  void whatWasSeenElsewhereIsNewAgainWhenItArrives() {
    nodes.node("n1").away(true);
    for (Services at : services.values()) {
      at.commit(at.counters.incrementing("c1", 1));
    }
    EventSource.Event first = watchOne("n1", Optional.empty()).next().events().get(0);
    assertEquals("c1=1", first.data().get());
    CellEvents changes = watchOne("n2", Optional.ofNullable(first.id()));
    assertEquals("c1=1", last(changes));
    nodes.node("n1").away(false);
    nodes.pass(Duration.ofMinutes(1));
    nodes.settle();
    assertEquals("c1=2", last(changes));
  }

  @Test
  void theInitialValuesEndWithOneMarkerEvenIfThereAreNone() {
    CellEvents changes = watchOne("n1", Optional.empty());
    assertEquals(List.of("synced"), texts(changes));
    count("n1", "c1");
    assertEquals(List.of("c1=1"), texts(changes));
    assertEquals(List.of("c1=1", "synced"), texts(watchOne("n1", Optional.empty())));
  }

  @Test
  void resumingFromAWriteThatIsNotHereResets() {
    nodes.node("n1").away(true);
    count("n1", "c1");
    Optional<VersionVector> id = firstId(watchOne("n1", Optional.empty()));
    assertEquals(List.of("synced"), texts(watchOne("n1", id)));
    assertEquals(List.of("reset", "synced"), texts(watchOne("n2", id)));
    Optional<VersionVector> ofReset = firstId(watchOne("n2", id));
    assertEquals(List.of("reset", "c1=1", "synced"), texts(watchOne("n1", ofReset)));
  }

  @Test
  void aValueThatWasNewerThanThePositionResetsToo() {
    count("n1", "c1");
    nodes.settle();
    nodes.node("n1").away(true);
    CellEvents changes = watchOne("n1", Optional.empty());
    count("n1", "c1");
    Optional<VersionVector> id = firstId(changes);
    assertEquals(List.of("c1=2", "synced"), texts(watchOne("n1", id)));
    assertEquals(List.of("reset", "c1=1", "synced"), texts(watchOne("n2", id)));
  }

  @Test
  void aConnectionThatBreaksDuringAResetIsResetAgain() {
    Services n1 = services.get("n1");
    Services n2 = services.get("n2");
    for (String name : List.of("r10", "r11", "r12")) {
      n1.commit(n1.registers.putting(name, "text/plain", new byte[1], Precondition.NONE));
    }
    nodes.settle();
    nodes.node("n1").away(true);
    count("n1", "c1");
    Client client = new Client(new Random(1));
    client.readAll();
    assertEquals("r10=1", client.seen.get("r10"));
    n2.commit(n2.registers.deleting("r10", Precondition.NONE));

    VersionVector ofFirstValue =
        watch(n2, Optional.of(client.position)).next().events().get(1).id();
    for (VersionVector id : List.of(client.position, ofFirstValue)) {
      client.seen.put("r10", "r10=1");
      client.changes = watch(n2, Optional.of(id));
      client.readAll();
      assertFalse(client.seen.containsKey("r10"));
    }
  }

  @Test
  void aCommitWhoseOutcomeTheWriterMissedIsFoundInTheStore() {
    CellEvents changes = watchOne("n1", Optional.empty());
    for (int i = 1; i <= 2; i++) {
      texts(changes);
      count("n1", "c1");
    }
    assertEquals(List.of("c1=2"), texts(changes));
    CheckpointNodes.Member n1 = nodes.node("n1");
    n1.afterTransaction(
        () -> {
          n1.afterTransaction(() -> {});
          throw new IllegalStateException("the connection broke during the commit");
        });
    assertThrows(CompletionException.class, () -> count("n1", "c1"));
    count("n1", "other");
    assertEquals(List.of("c1=3"), texts(changes));
  }

  private void count(String node, String name) {
    services.get(node).commit(services.get(node).counters.incrementing(name, 1));
  }

  private static Optional<VersionVector> firstId(CellEvents changes) {
    return Optional.of(changes.next().events().get(0).id());
  }

  private static List<String> texts(CellEvents changes) {
    return changes.next().events().stream()
        .map(event -> event.marker() == null ? event.data().get() : event.marker())
        .toList();
  }

  private CellEvents watchOne(String node, Optional<VersionVector> after) {
    Services at = services.get(node);
    Watchable counters = new Kind(at, CounterCell.KIND);
    return new CellEvents(
        List.of(new WatchFilter(counters, Set.of("c1"), Set.of())),
        after,
        WatchFormat.PLAIN,
        at.node.writer::state,
        at.cells,
        at.node.feed,
        () -> later = true);
  }

  private static String last(CellEvents changes) {
    return changes.next().events().stream()
        .filter(event -> event.marker() == null)
        .map(event -> event.data().get())
        .reduce("nothing", (before, next) -> next);
  }

  /** Returns the current values of the watched cells. */
  private Map<String, String> there() {
    Services at = services.get("n1");
    Map<String, String> there = new TreeMap<>();
    at.read(CounterCell.KIND, "events").ifPresent(data -> there.put("events", data));
    for (int i = 0; i < NAMES; i++) {
      if (i == 7 || String.valueOf(i).startsWith("1")) {
        String counter = "c" + i;
        String register = "r" + i;
        at.read(CounterCell.KIND, counter).ifPresent(data -> there.put(counter, data));
        at.read(RegisterCell.KIND, register).ifPresent(data -> there.put(register, data));
      }
    }
    there.values().removeIf(data -> data.endsWith("="));
    return there;
  }
}
