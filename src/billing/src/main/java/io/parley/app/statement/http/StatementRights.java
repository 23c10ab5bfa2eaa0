package io.parley.app.statement.http;

import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.app.statement.Statement;
import io.parley.app.view.ViewRights;
import io.parley.replica.EntryFilter;
import java.util.List;

/**
 * Checks a caller's right to read statements. A statement's figures cannot be filtered by stream,
 * so the caller must be allowed to read all of its streams.
 */
final class StatementRights {
  private StatementRights() {}

  /** A view that was deleted and defined again may have statements about other streams. */
  static boolean cover(EntryFilter rights, List<Statement> statements) {
    return statements.stream()
        .allMatch(one -> ViewRights.covers(rights, one.heading().definition()));
  }

  static void require(boolean covered, String view) {
    if (!covered) {
      throw new RequestException(
          ProblemKind.FORBIDDEN,
          "The statements of view \"%s\" need the right to read all its streams.".formatted(view));
    }
  }
}
