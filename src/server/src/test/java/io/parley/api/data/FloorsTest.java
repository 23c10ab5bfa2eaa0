package io.parley.api.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.RightsFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decrements with {@code atLeast}, through batch lines. */
@NullMarked
class FloorsTest {
  private static final String ADD = "{'op':'increment','name':'c','by':3}";
  private static final String TAKE = "{'op':'decrement','name':'c','by':2,'atLeast':0}";
  private ValuesNode node;

  @BeforeEach
  void open(@TempDir Path folder) {
    node = new ValuesNode(folder, Map.of());
  }

  @AfterEach
  void close() {
    node.close();
  }

  private int value() {
    return DataTypes.COUNTER.require(node.data, "c").value().intValue();
  }

  @Test
  void aRefusalCreatesNoCounterAndFailsOnlyItsLine() {
    assertEquals("urn:parley:problem:below-floor", node.line(409, TAKE).getString("type"));
    assertFalse(DataTypes.COUNTER.exists(node.data, "c"));
    assertEquals(
        List.of(200, 200, 409, 200),
        node.batch(false, ADD, TAKE, TAKE, ADD).stream()
            .map(line -> line.getInt("status"))
            .toList());
    assertEquals(4, value());
  }

  @Test
  void anAtomicBatchCountsItsEarlierLinesAndFailsWhole() {
    node.batch(true, ADD, TAKE);
    assertThrows(CompletionException.class, () -> node.batch(true, ADD, TAKE, TAKE, TAKE));
    assertThrows(
        CompletionException.class,
        () -> node.batch(true, ADD, "{'op':'resetCounter','name':'c'}", TAKE));
    assertEquals(1, value());
  }

  @Test
  void aRetryGetsItsFirstResultAndAnotherFloorIsAnotherRequest() {
    String keyed = TAKE.replace("}", ",'key':'k'}");
    node.line(409, keyed);
    node.line(200, ADD);
    assertEquals(node.line(200, keyed), node.line(200, keyed));
    assertEquals(
        "urn:parley:problem:merge-conflict",
        node.line(409, keyed.replace("'atLeast':0", "'atLeast':-9")).getString("type"));
    assertEquals(1, value());
  }

  @Test
  void aFloorNeedsTheRightsToReadAndToWrite() {
    node.line(200, ADD);
    node.rights = RightsFormat.of(Map.of("readNames", List.of("x"), "writeNames", List.of("c")));
    // The outcome must not tell whether the counter is above the floor.
    assertEquals(node.line(403, TAKE), node.line(403, TAKE.replace("'by':2", "'by':9")));
    node.line(200, "{'op':'decrement','name':'c'}");
    node.rights = RightsFormat.of(Map.of("readNames", List.of("c"), "writeNames", List.of("x")));
    node.line(403, TAKE);
    node.rights = RightsFormat.of(Map.of("readNames", List.of("c"), "writeNames", List.of("c")));
    assertEquals("0", node.line(200, TAKE).getString("value"));
  }

  @Test
  void aFloorIsAWholeNumberOnADecrement() {
    for (String line :
        List.of(
            TAKE.replace("decrement", "increment"),
            TAKE.replace(":0", ":0.5"),
            TAKE.replace(":0", ":'none'"),
            TAKE.replace(":0", ":9223372036854775808"))) {
      String message =
          assertThrows(RuntimeException.class, () -> node.batch(false, line)).getMessage();
      assertTrue(message.contains("atLeast"), message);
    }
  }
}
