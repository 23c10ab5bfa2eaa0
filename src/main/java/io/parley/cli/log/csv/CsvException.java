package io.parley.cli.log.csv;

/** A row cannot be read, or could be read in several ways. */
public final class CsvException extends RuntimeException {
  /** Where the row begins. */
  public final long line;

  /** Whether the text ends within the row, so that more of it may mend the fault. */
  public final boolean unterminated;

  CsvException(long line, boolean unterminated, String reason) {
    super(reason);
    this.line = line;
    this.unterminated = unterminated;
  }

  CsvException(Row row, String reason) {
    this(row.line(), row.unterminated(), reason);
  }
}
