package io.parley.app.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.InvalidInputException;
import io.parley.json.DefinitionJson;
import jakarta.json.JsonObjectBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A wrong formula is refused with its position and a way out. */
class FormulaErrorsTest {
  private static ViewDefinition parse(Map<String, String> computed) {
    JsonObjectBuilder formulas = DefinitionJson.object();
    computed.forEach(formulas::add);
    return ViewDefinition.parse(
        DefinitionJson.object().add("streams", "s").add("computed", formulas).build().toString());
  }

  private static String error(String formula) {
    return assertThrows(InvalidInputException.class, () -> parse(Map.of("v", formula)))
        .getMessage();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      commentCharacter = '¶',
      quoteCharacter = '`',
      textBlock =
          """
          1 + rond(a)     # 5  # did you mean "round"?
          a * (b + c      # 11 # got the end, want ")"
          Unit Price * 2  # 6  # needs double quotes
          a + 'x'         # 5  # Join texts with ||
          1 + a / b       # 7  # within round, ceil or floor
          a == 1          # 3  # want =
          /data/a * 2     # 1  # without a slash
          '😀' || 'x      # 8  # not closed
          concat(a, b)    # 1  # write a || b
          a like b        # 8  # a pattern in single quotes
          round(a, b)     # 10 # decimal places
          abs(a, b)       # 1  # is 2, want 1
          a = ‘x’         # 5  # straight quotes
          extract(huor from a) # 9 # did you mean "hour"?
          """)
  void anErrorHasItsPosition(String formula, int position, String advice) {
    String message = error(formula);
    assertTrue(message.startsWith("computed.v: at position " + position + ": "), message);
    assertTrue(message.contains(advice), message);
  }

  @Test
  void limitsAreRefusedBeforeTheyCostAnything() {
    assertTrue(error("(".repeat(2000) + "1" + ")".repeat(2000)).contains("32 levels"));
    assertTrue(error("not ".repeat(1000) + "a").contains("32 levels"));
    assertTrue(error("1" + "+1".repeat(2000)).contains("256 operators"));
    assertTrue(error("1" + " ".repeat(5000)).contains("at most 4096"));
    assertTrue(error("9".repeat(39)).contains("38 digits"));
  }

  @Test
  void computedValuesMayNotNeedEachOther() {
    assertTrue(
        assertThrows(
                InvalidInputException.class, () -> parse(Map.of("a", "b + 1", "b", "c", "c", "a")))
            .getMessage()
            .contains("needs it in turn"));
    assertEquals(2, parse(Map.of("a", "a + 1", "b", "a")).formulas().computed().size());
  }

  @Test
  void aMisspeltComputedValueGetsTheNearestName() {
    String json =
        "{'streams':'s','computed':{'amount':'a'},'values':{'v':{'sum':'amuont'}}}"
            .replace('\'', '"');
    assertTrue(
        assertThrows(InvalidInputException.class, () -> ViewDefinition.parse(json))
            .getMessage()
            .endsWith("did you mean \"amount\"?"));
  }
}
