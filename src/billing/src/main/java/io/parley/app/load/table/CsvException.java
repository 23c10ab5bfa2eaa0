package io.parley.app.load.table;

import io.parley.app.load.option.BadLineException;
import io.parley.app.load.option.Problem;
import java.util.List;

/** A row cannot be read, or could be read in several ways. */
public final class CsvException extends BadLineException {
  /** Whether the text ends within the row, so that more of it may mend the fault. */
  public final boolean unterminated;

  CsvException(long line, boolean unterminated, String reason) {
    super("line " + line, reason);
    this.unterminated = unterminated;
  }

  CsvException(Row row, String reason) {
    this(row.line(), row.unterminated(), reason);
  }

  CsvException(Row row, Problem problem) {
    this(row, List.of(problem));
  }

  CsvException(Row row, List<Problem> problems) {
    super(problems);
    this.unterminated = row.unterminated();
  }
}
