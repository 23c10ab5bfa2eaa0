package io.parley.archive.store;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What the archive expects of every store. */
@NullMarked
abstract class ObjectStoreContract {
  static final byte[] ONE = {1};
  static final byte[] TWO = {2, 2};

  /** Another client of this test's store, which starts empty. */
  abstract ObjectStore open();

  static void assertFails(String problem, Executable call) {
    ArchiveException e = assertThrows(ArchiveException.class, call);
    assertTrue(e.getMessage().contains(problem), e.getMessage());
  }

  static void assertEveryCallFails(String problem, ObjectStore store) {
    assertFails(problem, store::check);
    assertFails(problem, () -> store.get("a/b"));
    assertFails(problem, () -> store.put("a/b", ONE, null));
    assertFails(problem, () -> store.delete("a/b"));
    assertFails(problem, () -> store.list("a/", "", 1));
  }

  /** Adds to a number by compare-and-set. */
  static void count(ObjectStore store, int times) {
    for (int done = 0; done < times; ) {
      Optional<ObjectStore.Stored> old = store.get("count");
      int next = old.map(stored -> ByteBuffer.wrap(stored.bytes()).getInt()).orElse(0) + 1;
      if (store.put(
          "count",
          ByteBuffer.allocate(4).putInt(next).array(),
          old.map(ObjectStore.Stored::tag).orElse(null))) {
        done++;
      }
    }
  }

  static int counted(ObjectStore store) {
    return ByteBuffer.wrap(store.get("count").orElseThrow().bytes()).getInt();
  }

  static void inThreads(int threads, IntConsumer work) {
    IntStream.range(0, threads)
        .mapToObj(
            i -> CompletableFuture.runAsync(() -> work.accept(i), task -> new Thread(task).start()))
        .toList()
        .forEach(CompletableFuture::join);
  }

  @Test
  void aCheckLeavesNothing() {
    open().check();
    assertEquals(List.of(), open().list("", "", 10));
  }

  @Test
  void writesOnlyIfTheConditionHolds() {
    ObjectStore store = open();
    assertTrue(store.put("a/b~", ONE, null));
    assertFalse(store.put("a/b~", TWO, null));
    ObjectStore.Stored first = store.get("a/b~").orElseThrow();
    assertArrayEquals(ONE, first.bytes());
    assertTrue(store.put("a/b~", TWO, first.tag()));
    assertFalse(store.put("a/b~", ONE, first.tag()));
    ObjectStore.Stored second = open().get("a/b~").orElseThrow();
    assertArrayEquals(TWO, second.bytes());
    store.delete("a/b~");
    store.delete("a/b~");
    assertFalse(store.put("a/b~", ONE, second.tag()));
    assertEquals(Optional.empty(), store.get("a/b~"));
    assertEquals(List.of(), store.list("", "", 10));
  }

  @Test
  void keepsTheSmallestAndTheLargestObject() {
    ObjectStore store = open();
    for (int size : new int[] {0, ObjectStore.MAX_BYTES}) {
      byte[] bytes = new byte[size];
      new Random(1).nextBytes(bytes);
      String key = "size" + size;
      assertTrue(store.put(key, bytes, null));
      assertFalse(store.put(key, bytes, null));
      ObjectStore.Stored stored = store.get(key).orElseThrow();
      assertArrayEquals(bytes, stored.bytes());
      assertTrue(store.put(key, ONE, stored.tag()));
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> store.put("a", new byte[ObjectStore.MAX_BYTES + 1], null));
  }

  @Test
  void refusesInvalidKeys() {
    ObjectStore store = open();
    for (String key : List.of("", "a/", "a//b", "a/../b", ".", "a b", "a+b", "a".repeat(256))) {
      assertThrows(IllegalArgumentException.class, () -> store.put(key, ONE, null), key);
    }
  }

  @Test
  void concurrentWritersLoseNoUpdate() {
    inThreads(4, thread -> count(open(), 10));
    assertEquals(40, counted(open()));
  }

  @Test
  void deletionsSpareTheirNeighbours() {
    ObjectStore store = open();
    inThreads(
        4,
        thread -> {
          for (int i = 0; i < 10; i++) {
            assertTrue(store.put("a/b/" + thread, ONE, null));
            assertTrue(store.list("a/", "", 10).contains("a/b/" + thread));
            store.delete("a/b/" + thread);
          }
        });
  }

  @Test
  void listsInOrderFromAnyPoint() {
    ObjectStore store = open();
    List<String> keys =
        Stream.of(
                "a/b/0",
                "a/b/0-1",
                "a/b/0.p/7",
                "a/b/1",
                "a/b/x001/0",
                "a/b0/0",
                "a/B2/0",
                "a~1/x",
                "ab/c/d/e",
                "z",
                "~/1")
            .sorted()
            .toList();
    keys.forEach(key -> store.put(key, ONE, null));
    List<String> points = new ArrayList<>(keys);
    // No bare name of a folder: SeaweedFS would skip its contents.
    Collections.addAll(
        points, "", "0", "a/", "a/~", "a/b/", "a/b/~", "a/c/d", "a0", "~~", "a/b/\uffff");
    List<Executable> checks = new ArrayList<>();
    for (String prefix : List.of("", "a/", "a/b/", "none/", "z/")) {
      for (String after : points) {
        for (int max : new int[] {1, 3, 100}) {
          checks.add(
              () ->
                  assertEquals(
                      keys.stream()
                          .filter(key -> key.startsWith(prefix) && key.compareTo(after) > 0)
                          .limit(max)
                          .toList(),
                      store.list(prefix, after, max),
                      max + " in " + prefix + " after " + after));
        }
      }
    }
    assertAll(checks);
  }
}
