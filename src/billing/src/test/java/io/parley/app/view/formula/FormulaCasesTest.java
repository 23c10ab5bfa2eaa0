package io.parley.app.view.formula;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Runs the cases of {@code view/formulas.txt}, as {@code PageFormulasTest} does in the page. */
@NullMarked
class FormulaCasesTest {
  @Test
  void eachCaseGivesItsResult() throws IOException {
    List<String> wrong = new ArrayList<>();
    for (FormulaCase.Listed one : FormulaCase.listed()) {
      String got = one.given().atTheServer().get(0);
      if (!got.equals(one.result())) {
        wrong.add("%s: got %s, want %s".formatted(one, got, one.result()));
      }
    }
    assertEquals("", String.join("\n", wrong));
  }
}
