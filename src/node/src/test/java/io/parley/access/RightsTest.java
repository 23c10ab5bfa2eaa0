package io.parley.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RightsTest {
  @Test
  void anOmittedListAllowsNothing() {
    Rights rights = RightsFormat.parse("appendStreams=orders.* writeNames=a/");

    assertTrue(rights.mayAppend("orders.berlin"));
    assertTrue(rights.mayWriteName("a/b"));
    assertFalse(rights.mayAppend("orders"));
    assertFalse(rights.mayWriteName("a"));
    assertFalse(rights.mayReadStream("orders.berlin"));
    assertFalse(rights.mayReadName("a/b"));
    assertEquals(new Rights(List.of(), List.of(), List.of(), List.of()), RightsFormat.of(Map.of()));
  }

  @Test
  void rightsToEverythingAreNoRestriction() {
    assertEquals(
        Rights.ALL,
        RightsFormat.parse("readStreams=a,** appendStreams=** readNames=* writeNames=*"));
    assertFalse(RightsFormat.parse("readStreams=* readNames=*").readsEverything());
  }

  @Test
  void theTextFormKeepsEveryPrefix() {
    Rights rights =
        RightsFormat.of(
            Map.of("readNames", List.of("", " a, b", "50%+$1\\", "x=\"y\";#'", "ö😀\u3000")));

    assertEquals(rights, RightsFormat.parse(RightsFormat.text(rights)));
  }

  @Test
  void aTypoIsRefusedAndNamesItsList() {
    String many = "a,".repeat(64) + "a";
    for (String items :
        List.of(
            "a,",
            ",a",
            "a,,b",
            "a*",
            "**",
            "\"a\"",
            "a;b",
            "a, writeNames=b",
            "a\u00a0",
            "50%",
            "%ff",
            "%0a",
            "a readNames=b",
            "a".repeat(300),
            many)) {
      String message =
          assertThrows(
                  InvalidInputException.class,
                  () -> RightsFormat.parse("readNames=" + items),
                  items)
              .getMessage();
      assertTrue(message.startsWith("readNames: "), message);
    }
  }

  @Test
  void rightsThatNoDatabaseRowCouldHoldAreRefused() {
    List<String> prefixes = IntStream.range(0, 40).mapToObj(i -> i + "x".repeat(100)).toList();

    assertThrows(InvalidInputException.class, () -> RightsFormat.of(Map.of("readNames", prefixes)));
  }
}
