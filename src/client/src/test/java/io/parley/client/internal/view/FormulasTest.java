package io.parley.client.internal.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class FormulasTest {
  private static String bind(String formula, Object... arguments) {
    return Formulas.bind(formula, arguments);
  }

  @Test
  void argumentsBecomeLiterals() {
    assertEquals("a = 'it''s $1 \\ ?' or b = true", bind("a = ? or b = ?", "it's $1 \\ ?", true));
    assertEquals(
        "1-(-5) < 1000 * 2.50",
        bind("1-? < ? * ?", -5, new BigDecimal("1e3"), new BigDecimal("2.50")));
  }

  @Test
  void aQuestionMarkInQuotesIsNoPlaceholder() {
    assertEquals("\"it's?\" in ('\"?''?', 1)", bind("\"it's?\" in ('\"?''?', ?)", 1));
  }

  @Test
  void argumentsThatDoNotFitAreRefused() {
    assertThrows(IllegalArgumentException.class, () -> bind("a = ?"));
    assertThrows(IllegalArgumentException.class, () -> bind("a = '?'", "x"));
    assertThrows(IllegalArgumentException.class, () -> bind("a = 'open or b = ?", "x"));
    assertThrows(IllegalArgumentException.class, () -> bind(" "));
    for (Object wrong : List.of(Double.NaN, new BigDecimal("1e999999999"), Instant.EPOCH)) {
      assertThrows(IllegalArgumentException.class, () -> bind("a = ?", wrong));
    }
  }
}
