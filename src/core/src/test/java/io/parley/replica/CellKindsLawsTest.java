package io.parley.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.Trials;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.kind.Definition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The laws for every listed kind of cell. */
class CellKindsLawsTest {
  private static final int TRIES = Trials.of(2_000);
  private static final long NOW = 1_000;

  private final Random random = new Random(1);
  private final RandomCells cells = new RandomCells(random);

  static List<CellKind<?>> kinds() {
    return CellKinds.ALL;
  }

  private static Stamp stamp(int origin, long version, long timestamp) {
    return new Stamp(new Origin("n" + origin, 1), version, timestamp);
  }

  private Stamp stamp() {
    int version = 1 + random.nextInt(5);
    // At one origin, versions and timestamps grow together; at different ones they tie.
    return stamp(random.nextInt(3), version, NOW + version);
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void whatIsWrittenIsReadBackAndWeighsNoMoreThanItSays(CellKind<?> kind) {
    for (int i = 0; i < TRIES; i++) {
      NamedCell cell = cells.next(kind, stamp());
      byte[] content = cell.content();

      assertEquals(cell, CellKinds.read(cell.stamp(), content));
      assertEquals(cell, kind.read(cell.stamp(), content));
      assertTrue(content.length <= cell.weight(), cell::toString);
    }
  }

  /** Otherwise one cell could have several hashes. */
  @ParameterizedTest
  @MethodSource("kinds")
  void bytesAreReadOnlyAsTheyWouldBeWritten(CellKind<?> kind) {
    int read = 0;
    for (int i = 0; i < 10 * TRIES; i++) {
      Stamp stamp = stamp();
      byte[] content = cells.next(kind, stamp).content();
      int at = random.nextInt(content.length);
      content[at] = (byte) (random.nextBoolean() ? random.nextInt() : content[at] + 1);
      NamedCell cell;
      try {
        cell = CellKinds.read(stamp, content);
      } catch (IllegalArgumentException | NullPointerException e) {
        continue;
      }
      assertArrayEquals(content, cell.content());
      read++;
    }
    assertTrue(read > 0);
  }

  /** Cells that may compete: of one kind and name, or of checkpoints. */
  private List<NamedCell> rivals(CellKind<?> kind, int count) {
    boolean checkpoint = CheckpointCell.class.isAssignableFrom(kind.type());
    Set<Stamp> stamps = new HashSet<>();
    List<NamedCell> rivals = new ArrayList<>();
    while (rivals.size() < count) {
      Stamp stamp = stamp();
      CellKind<?> any = checkpoint ? CellKinds.ALL.get(random.nextInt(CellKinds.ALL.size())) : kind;
      if (checkpoint && !CheckpointCell.class.isAssignableFrom(any.type())) {
        continue;
      }
      NamedCell next = cells.next(any, stamp);
      boolean competes =
          checkpoint
              || next.name().equals("a")
              || next.name().equals(ElementCell.nameOf("a", "a"))
              || next instanceof ErasureCell
              || next instanceof PatternPolicyCell
              || next instanceof PatternLockCell;
      if (competes && stamps.add(stamp)) {
        rivals.add(next);
      }
    }
    return rivals;
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void i3ReplacingIsAStrictOrder(CellKind<?> kind) {
    for (int i = 0; i < TRIES; i++) {
      List<NamedCell> of = rivals(kind, 3);
      NamedCell a = of.get(0);
      NamedCell b = of.get(1);
      NamedCell c = of.get(2);
      assertFalse(a.replaces(a), a::toString);
      assertFalse(a.replaces(b) && b.replaces(a), of::toString);
      assertTrue(!(a.replaces(b) && b.replaces(c)) || a.replaces(c), of::toString);
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void i3WhatIsLeftDoesNotDependOnTheOrderOfArrival(CellKind<?> kind) {
    for (int i = 0; i < TRIES; i++) {
      List<NamedCell> arrived = rivals(kind, 5);
      Set<NamedCell> left = left(arrived);
      Collections.shuffle(arrived, random);
      assertEquals(left, left(arrived));
      assertFalse(left.isEmpty());
    }
  }

  private static Set<NamedCell> left(List<NamedCell> arrived) {
    Set<NamedCell> left = new HashSet<>();
    for (NamedCell cell : arrived) {
      if (left.stream().noneMatch(there -> there.replaces(cell))) {
        left.removeIf(cell::replaces);
        left.add(cell);
      }
    }
    return left;
  }

  @Test
  void tagsAreDifferentAndNoEntrys() {
    Set<Integer> tags = new HashSet<>();
    CellKinds.ALL.forEach(kind -> assertTrue(tags.add(kind.tag()) && kind.tag() > 1));
  }

  private static void refused(int tag, Consumer<FieldWriter> fields) {
    CanonicalWriter content = new CanonicalWriter(tag);
    fields.accept(content);
    assertThrows(
        RuntimeException.class, () -> CellKinds.read(stamp(0, 1, NOW), content.toByteArray()));
  }

  @Test
  void fieldsThatAreOutOfBoundsAreRefused() {
    Hash hash = Hash.sha256();
    List<String> nodes = List.of("a", "b");
    refused(1, to -> to.text("c"));
    refused(2, to -> to.number(1));
    refused(2, to -> to.text("").number(1));
    refused(2, to -> to.text("c").number(-1));
    refused(3, to -> to.text("c").text("text/plain"));
    refused(3, to -> to.text("c").text(null).bytes(new byte[1]));
    refused(4, to -> to.text(null).texts(nodes).number(1));
    refused(4, to -> to.text("no/id").texts(nodes).number(1));
    refused(4, to -> to.text("c").texts(List.of()).number(1));
    refused(4, to -> to.text("c").texts(List.of("b", "a")).number(1));
    refused(4, to -> to.text("c").texts(List.of("a", "a")).number(1));
    refused(4, to -> to.text("c").texts(List.of("no/node")).number(1));
    refused(4, to -> to.text("c").texts(nodes));
    refused(4, to -> to.text("c").texts(nodes).number(Limits.MAX_TIMEOUT_MICROS + 1));
    refused(4, to -> to.text("c").texts(nodes).number(1).flag(true).number(1));
    refused(5, to -> header(to, NOW, hash, "a", 0, 1));
    refused(5, to -> header(to, 1, null, "a", 0, 1));
    refused(5, to -> header(to, 1, hash, null, 0, 1));
    refused(5, to -> header(to, 1, hash, "a", -1, 1));
    refused(5, to -> header(to, 1, hash, "a", 0, 0));
    refused(5, to -> header(to, 1, hash, "a", 0, Limits.MAX_STATE_BYTES + 1));
    Stream.of(6, 7).forEach(tag -> refused(tag, to -> to.text("no/id").number(1)));
    Stream.of(6, 7).forEach(tag -> refused(tag, to -> to.text("c").number(NOW)));
    Stream.of(6, 7).forEach(tag -> refused(tag, to -> to.text("c").number(-1)));
    refused(6, to -> to.text(null).number(1));
    refused(32, to -> to.text("view/v").text(""));
    refused(32, to -> to.text("view/v").text("x".repeat(Definition.MAX_BYTES + 1)));
    Stream.of(33, 34).forEach(tag -> refused(tag, to -> to.text("**.a")));
    refused(33, to -> to.text("a.*").flag(true).number(1));
    refused(33, to -> to.text("a.b").flag(false).number(1));
    refused(34, to -> to.text("a.b"));
  }

  private static void header(
      FieldWriter to, long opened, Hash opening, String node, long time, long size) {
    to.text("c")
        .number(opened)
        .bytes(opening == null ? null : opening.bytes())
        .text(node)
        .number(time)
        .number(size)
        .hash(Hash.sha256());
  }
}
