package io.parley.app.view.formula;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.Trials;
import io.parley.postgres.SharedPostgres;
import java.io.IOException;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Random formulas give the same results as in PostgreSQL, with the same decimal places. {@code
 * PageFormulasTest} gives the same formulas and rows to the page.
 */
@NullMarked
@ExtendWith(SharedPostgres.class)
class FormulasInPostgresTest {
  @Test
  void randomFormulasGiveTheSameResults() throws IOException, SQLException {
    try (Connection connection = RandomRows.connect(SharedPostgres.server())) {
      for (int seed = 0; seed < Trials.of(RandomTrial.SEEDS); seed++) {
        RandomTrial trial = RandomTrial.of(seed, "payload");
        RandomRows.load(connection, trial.payloads());
        for (RandomFormulas.Pair pair : trial.formulas()) {
          List<String> got = trial.caseOf(pair).atTheServer();
          List<String> want = inPostgres(connection, pair.sql(), seed);
          for (int row = 0; row < want.size(); row++) {
            String payload = trial.payloads().get(row);
            assertEquals(want.get(row), got.get(row), "seed " + seed + ": " + pair + " " + payload);
          }
        }
      }
    }
  }

  private static List<String> inPostgres(Connection connection, String sql, int seed) {
    List<String> results = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("select " + sql + " from typed order by id")) {
      while (rows.next()) {
        Object value = rows.getObject(1);
        results.add(
            value instanceof BigDecimal number ? limited(number) : FormulaCase.spelled(value));
      }
    } catch (SQLException e) {
      throw new AssertionError("seed " + seed + ": " + sql, e);
    }
    return results;
  }

  /** PostgreSQL has room for more digits than a formula's result. */
  private static String limited(BigDecimal number) {
    boolean fits = Math.max(number.scale(), number.precision() - number.scale()) <= 38;
    return fits ? number.toPlainString() : FormulaCase.ERROR;
  }
}
