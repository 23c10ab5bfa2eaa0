package io.parley.app.sink.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Seeds;
import io.parley.Trials;
import io.parley.app.sink.service.sql.TableReport;
import io.parley.app.view.Correction;
import io.parley.app.view.service.ViewNode;
import io.parley.local.LocalNetwork;
import io.parley.outbound.HttpCalls.Response;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StoreException;
import io.parley.replica.internal.IdWindow;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** I26: a table holds each entry once, and a webhook gets each at least once, in order by key. */
class SinkSimulationTest {
  private final Set<String> reached = new TreeSet<>();
  @TempDir private Path secrets;

  @Test
  void i26HoldsWithSplitsCrashesOutagesCopiesErasuresCorrectionsAndRewinds(TestInfo test) {
    Seeds seeds = Seeds.of(test, Trials.of(200));
    seeds.run(
        seed -> {
          try (Warehouse database = Warehouse.inMemory()) {
            new World(seed, database).run();
          }
        });
    if (seeds.areFixed()) {
      assertEquals(
          Set.of("corrected again", "erased", "parked", "repeated", "two senders"), reached);
    }
  }

  private final class World {
    private final Random random;
    private final LocalNetwork network;
    private final Warehouse database;
    private final Receiver receiver = new Receiver();
    private final List<SinkNode> nodes = new ArrayList<>();

    /** The payloads, each of which has an id or is sent once. Even ones have ids. */
    private final SortedSet<Integer> sent = new TreeSet<>();

    private final Set<String> erased = new HashSet<>();

    /**
     * By a payload that was sent, the last correction of its event, and the payload that it gives.
     */
    private final Map<Integer, Map.Entry<Entry, String>> corrections = new HashMap<>();

    private final List<Entry> events = new ArrayList<>();
    private final List<String> sinks = new ArrayList<>(List.of("hook", "dwh"));
    private final boolean corrects;
    private final boolean rewinds;
    private boolean faulty = true;
    private int depth;

    World(long seed, Warehouse database) {
      this.random = new Random(seed * 7919L);
      this.network = new LocalNetwork(1_800_000_000_000_000L, seed);
      this.database = database;
      this.corrects = seed % 2 == 0 && seed % 3 != 1;
      this.rewinds = seed % 3 == 0;
      for (String id : List.of("a", "b", "c")) {
        nodes.add(new SinkNode(id, network, secrets, receiver, database.source));
        nodes.get(nodes.size() - 1).node.failing =
            changes -> changes.entries().isEmpty() && changes.own() > 0;
      }
      network.settle();
      SinkNode first = nodes.get(0);
      first.put(
          "hook",
          "{'streams':'use','webhook':{'url':'%s','secret':'hook','batch':%d,'corrections':false}}"
              .formatted(SinkNode.URL, 1 + seed % 4));
      first.put("dwh", "{'streams':'use','park':true,'sql':{'dataSource':'jdbc/dwh','table':'t'}}");
      if (corrects) {
        sinks.add("sums");
        first.node.define("v", "{'streams':'use','values':{'n':{'sum':''}}}");
        first.put("sums", "{'view':'v','sql':{'dataSource':'jdbc/dwh','table':'sums'}}");
      }
      assertTrue(first.sinks.test("dwh").join().ok());
      database.sql("ALTER TABLE `t` ADD CONSTRAINT picky CHECK (`payload` NOT LIKE '%13')");
      if (seed % 3 == 1) {
        first.limit(new RetentionLimits(0, 5, 0), RetentionLimits.NONE);
      }
      network.settle();
      receiver.behavior = this::respond;
      database.fault = this::fault;
    }

    private Response respond(Receiver.Request request) throws IOException {
      meanwhile();
      if (faulty && random.nextInt(12) == 0) {
        if (random.nextBoolean()) {
          receiver.accepted.addAll(request.items());
        }
        throw new IOException("The connection has broken");
      }
      return Receiver.status(200);
    }

    private void fault(String point) throws SQLException {
      if (point.equals("connect")) {
        meanwhile();
      }
      if (faulty && random.nextInt(25) == 0) {
        throw new SQLException("The connection has broken at " + point);
      }
    }

    /** Other nodes go on while a sender is between its read and its write. */
    private void meanwhile() {
      if (faulty && depth == 0 && random.nextInt(6) == 0) {
        depth++;
        IntStream.range(0, 6).forEach(i -> step());
        depth--;
      }
    }

    void run() {
      for (int i = 0; i < 400; i++) {
        step();
      }
      faulty = false;
      network.split(List.of());
      network.settle();
      SinkNode.run(network, 90, nodes);
      if (!nodes.get(0).parked("dwh").isEmpty()) {
        reached.add("parked");
      }
      database.sql("ALTER TABLE `t` DROP CONSTRAINT picky");
      nodes.get(0).settleParked("dwh", false);
      SinkNode.run(network, 10, nodes);
      checkTable();
      checkReceiver();
      sinks.stream().filter(sink -> !sink.equals("hook")).forEach(this::repair);
      for (SinkNode one : nodes) {
        assertTrue(one.hasErased());
        for (String sink : sinks) {
          SinkStatus status = one.sinks.status(sink);
          assertEquals(
              List.of(SinkStatus.State.RUNNING, 0L, 0, 0L),
              List.of(status.state(), status.lag().entries(), status.parked(), status.overrun()),
              status.toString());
        }
      }
    }

    /** A split can leave a doubt. Nothing has expired where there are corrections, so it ends. */
    private void repair(String sink) {
      boolean unverified = nodes.get(0).sinks.status(sink).isUnverified();
      nodes.forEach(one -> assertEquals(unverified, one.sinks.status(sink).isUnverified()));
      if (unverified) {
        assertTrue(corrects, nodes.get(0).sinks.status(sink).toString());
        assertTrue(
            nodes.get(0).repair(sink, new Repair.Options(false, false), network, nodes).agrees());
        nodes.forEach(one -> assertEquals(List.of(), one.sinks.status(sink).doubts()));
        checkTable();
      }
    }

    private void step() {
      SinkNode one = nodes.get(random.nextInt(nodes.size()));
      String id = one.node.local.id();
      int choice = random.nextInt(100);
      if (choice < 2) {
        network.split(List.of(Set.of(id)));
      } else if (choice < 3) {
        network.split(List.of());
      } else if (choice < 5) {
        one.restart();
      } else if (choice < 7) {
        network.advanceTo(network.time() + TimeUnit.SECONDS.toMicros(16));
      } else if (choice < 8) {
        erase(one);
      } else if (choice < 9 && rewinds) {
        one.rewind(sinks.get(random.nextInt(sinks.size())));
      } else if (choice < 15 && corrects) {
        correct(one);
      } else if (choice < 30) {
        network.round();
      } else if (choice < 70) {
        tick(one);
      } else {
        append(one);
      }
    }

    /** One of its own commits may fail, before or after it has taken effect. */
    private void tick(SinkNode one) {
      one.node.meanwhile =
          () -> {
            if (faulty && random.nextInt(20) == 0) {
              one.node.next = List.of(ViewNode.Failure.values()).get(random.nextInt(3));
            }
          };
      try {
        one.sinks.supervise();
      } catch (StoreException e) {
        one.restart();
      }
      one.node.meanwhile = () -> {};
      one.node.next = ViewNode.Failure.NONE;
      if (nodes.stream()
              .filter(at -> at.node.local.id().equals(at.sinks.status("dwh").node()))
              .count()
          > 1) {
        reached.add("two senders");
      }
      if (!erased.isEmpty() && nodes.stream().allMatch(this::hasFinishedErasing)) {
        reached.add("erased");
        assertEquals(
            List.of(),
            database.sql("SELECT `key` FROM `t`").stream().filter(erased::contains).toList());
      }
    }

    private boolean hasFinishedErasing(SinkNode one) {
      return one.node.data.retention().erasures().size() == erased.size() && one.hasErased();
    }

    private static String key(int number) {
      return "k" + number % 11;
    }

    private void erase(SinkNode one) {
      String key = key(random.nextInt(3));
      if (erased.add(key)) {
        network.advanceTo(network.time() + 1_000_000);
        one.node.erase(key);
      }
    }

    private void append(SinkNode one) {
      int number = sent.isEmpty() ? 0 : sent.last() + 1;
      if (number > 2 && random.nextInt(3) == 0) {
        number = (number - 1 - random.nextInt(3)) & ~1;
      }
      sent.add(number);
      if (!erased.contains(key(number))) {
        events.add(
            one.node.append(
                "use", key(number), number % 2 == 0 ? "id" + number : null, "" + number));
      }
    }

    /** Voids or replaces one of the last events, if this node has it. */
    private void correct(SinkNode one) {
      if (events.isEmpty()) {
        return;
      }
      Entry event = events.get(Math.max(0, events.size() - 1 - random.nextInt(8)));
      int number = Integer.parseInt(new String(event.payload(), UTF_8));
      if (erased.contains(key(number))
          || !EntryRef.of(event).isCoveredBy(one.node.state().version())) {
        return;
      }
      String payload =
          random.nextInt(3) == 0 ? null : "" + (1000 * (1 + random.nextInt(2)) + number);
      Entry entry =
          one.node.correct(Correction.of(event, IdWindow.UNLIMITED), event, key(number), payload);
      Comparator<Entry> logOrder =
          Comparator.comparingLong(Entry::timestamp).thenComparing(Entry::origin);
      corrections.merge(
          number,
          new AbstractMap.SimpleEntry<>(entry, payload),
          (before, next) -> {
            reached.add("corrected again");
            return logOrder.compare(before.getKey(), entry) < 0 ? next : before;
          });
    }

    private List<Integer> expected() {
      return sent.stream().filter(number -> !erased.contains(key(number))).toList();
    }

    private void checkTable() {
      List<Integer> corrected =
          expected().stream()
              .map(
                  number ->
                      corrections.containsKey(number)
                          ? corrections.get(number).getValue()
                          : "" + number)
              .filter(Objects::nonNull)
              .map(Integer::valueOf)
              .sorted()
              .toList();
      assertEquals(corrected, numbers("SELECT `payload` FROM `t`"));
      if (corrects) {
        assertEquals(corrected, numbers("SELECT `n` FROM `sums`"));
        TableReport report = nodes.get(0).sinks.check("sums").join();
        assertTrue(report.agrees(), report.toString());
      }
    }

    private List<Integer> numbers(String query) {
      return database.sql(query).stream().map(Integer::valueOf).sorted().toList();
    }

    private void checkReceiver() {
      Map<String, Integer> byId = new HashMap<>();
      Map<String, Long> lastSequence = new HashMap<>();
      for (JsonObject item : receiver.accepted) {
        Integer before = byId.put(item.getString("webhookId"), item.getInt("json"));
        if (before != null) {
          reached.add("repeated");
          assertEquals(before, item.getInt("json"));
        } else {
          long sequence = item.getInt("sequence");
          Long last = lastSequence.put(item.getString("key") + item.getString("origin"), sequence);
          assertTrue(last == null || last < sequence, "out of order: " + item);
        }
      }
      assertEquals(
          expected(),
          byId.values().stream().filter(number -> !erased.contains(key(number))).sorted().toList());
    }
  }
}
