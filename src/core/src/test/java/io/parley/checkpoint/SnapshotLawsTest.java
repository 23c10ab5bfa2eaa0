package io.parley.checkpoint;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.parley.crdt.Origin;
import io.parley.replica.CheckpointCell;
import io.parley.replica.CounterCell;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

class SnapshotLawsTest {
  private static final List<String> NODES = List.of("a", "b", "c");

  /** One step: a node writes, or merges from another node. */
  record Step(int kind, int node, int other, int name) {}

  @Provide
  Arbitrary<List<Step>> histories() {
    Arbitrary<Integer> three = Arbitraries.integers().between(0, 2);
    return Combinators.combine(Arbitraries.integers().between(0, 6), three, three, three)
        .as(Step::new)
        .list()
        .ofMaxSize(25);
  }

  private static List<Replica> run(List<Step> history) {
    List<Replica> replicas = new ArrayList<>();
    NODES.forEach(node -> replicas.add(Replicas.open(node)));
    for (Step step : history) {
      Replica at = replicas.get(step.node());
      String name = "name" + step.name();
      byte[] value = bytes("value" + step.kind());
      switch (step.kind()) {
        case 0 -> Replicas.write(at, batch -> batch.append("text/plain", value));
        case 1 -> Replicas.write(at, batch -> batch.increment(name, 2));
        case 2 -> Replicas.write(at, batch -> batch.put(name, "text/plain", value));
        case 3 -> Replicas.write(at, batch -> batch.delete(name));
        case 4 -> open(at, name);
        default -> Replicas.merge(at, replicas.get(step.other()), 1 << 20);
      }
    }
    return replicas;
  }

  @Property(tries = 300)
  void equalReplicasGiveEqualBytesWhateverTheOrderInWhichTheyHeard(
      @ForAll("histories") List<Step> history) {
    List<Replica> one = run(history);
    List<Replica> other = one.stream().map(Replicas::copy).toList();
    Replicas.merge(one.get(0), one.get(1), 1 << 20);
    Replicas.merge(one.get(0), one.get(2), 1 << 20);
    Replicas.merge(other.get(2), other.get(0), 1);
    Replicas.merge(other.get(2), other.get(1), 1);

    assertEquals(one.get(0).digest(), other.get(2).digest());
    assertEquals(hex(one.get(0)), hex(other.get(2)));
  }

  @Property(tries = 300)
  void differentReplicasGiveDifferentBytes(@ForAll("histories") List<Step> history) {
    List<Replica> of = run(history);
    for (Replica one : of) {
      for (Replica other : of) {
        if (!one.digest().equals(other.digest())) {
          assertNotEquals(hex(one), hex(other));
        }
      }
    }
  }

  @Property(tries = 200)
  void itIsReadBackByItsDescriptionAlone(@ForAll("histories") List<Step> history) {
    Replica of = run(history).get(0);
    List<String> wanted = new ArrayList<>();
    of.state()
        .origins()
        .values()
        .forEach(
            origin -> {
              wanted.add(
                  "%s v%d %d %s"
                      .formatted(
                          origin.origin(),
                          origin.version(),
                          origin.log().size(),
                          origin.log().root()));
              of.store().named(origin.origin(), 0, Long.MAX_VALUE, 1000, Long.MAX_VALUE).stream()
                  .filter(cell -> cell.live() && !(cell instanceof CheckpointCell))
                  .map(SnapshotLawsTest::text)
                  .forEach(wanted::add);
            });

    assertEquals(wanted, parse(CheckpointVectorsTest.snapshot(of)));
  }

  @Property(tries = 200)
  void itsReaderGivesTheLiveCellsAndRefusesACutItem(@ForAll("histories") List<Step> history)
      throws IOException {
    Replica of = run(history).get(0);
    List<NamedCell> wanted = new ArrayList<>();
    for (Origin origin : of.state().origins().keySet()) {
      wanted.addAll(of.store().named(origin, 0, Long.MAX_VALUE, 1000, Long.MAX_VALUE));
    }
    wanted.removeIf(cell -> !cell.live() || cell instanceof CheckpointCell);
    byte[] snapshot = CheckpointVectorsTest.snapshot(of);
    List<NamedCell> read = new ArrayList<>();
    Snapshot.read(new ByteArrayInputStream(snapshot), read::add);
    assertEquals(wanted, read);
    assertThrows(
        IllegalArgumentException.class,
        () -> Snapshot.read(new ByteArrayInputStream(snapshot, 0, snapshot.length - 1), any -> {}));
  }

  private static void open(Replica at, String id) {
    TreeSet<String> expected = new TreeSet<>(NODES);
    Replicas.write(at, batch -> batch.open(id, expected, Duration.ofMinutes(1), true));
  }

  /** Parses a snapshot according to the Javadoc of {@link Snapshot}, without using its code. */
  static List<String> parse(byte[] snapshot) {
    ByteBuffer in = ByteBuffer.wrap(snapshot);
    assertEquals("parley-snapshot-2", Cbor.item(in));
    List<String> records = new ArrayList<>();
    while (in.hasRemaining()) {
      List<?> item = (List<?>) Cbor.item(in);
      if (item.get(0) instanceof Long tag) {
        assertEquals(18, tag);
        records.add(
            "%s~%016x v%s %s %s"
                .formatted(
                    item.get(1),
                    (Long) item.get(2),
                    item.get(3),
                    item.get(4),
                    hex((byte[]) item.get(5))));
      } else {
        List<?> content = (List<?>) item.get(4);
        String fields =
            content.stream()
                .skip(1)
                .map(f -> f instanceof byte[] b ? new String(b, StandardCharsets.UTF_8) : "" + f)
                .collect(joining(" "));
        records.add(
            "%s %s~%016x v%s @%s %s"
                .formatted(
                    content.get(0),
                    item.get(0),
                    (Long) item.get(1),
                    item.get(2),
                    item.get(3),
                    fields));
      }
    }
    return records;
  }

  private static String text(NamedCell cell) {
    String stamp = "%s v%d @%d ".formatted(cell.origin(), cell.version(), cell.timestamp());
    if (cell instanceof CounterCell c) {
      // The format omits a trailing 0.
      String down = c.share().decrements() == 0 ? "" : " " + c.share().decrements();
      return "2 " + stamp + c.name() + " " + c.share().increments() + down;
    }
    var register = (RegisterCell) cell;
    String value = new String(register.value(), StandardCharsets.UTF_8);
    return "3 " + stamp + "%s %s %s".formatted(register.name(), register.mediaType(), value);
  }

  static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  static String hex(Replica replica) {
    return hex(CheckpointVectorsTest.snapshot(replica));
  }
}
