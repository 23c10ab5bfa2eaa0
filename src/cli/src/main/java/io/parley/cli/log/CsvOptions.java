package io.parley.cli.log;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for CSV and workbooks. */
final class CsvOptions {
  @Option(
      names = "--csv",
      description =
          "The input is CSV: append each record as a JSON object. A name such as *.csv or *.tsv.gz implies it, and so does each option below but --leave-out. Those for dates and numbers also work for JSON.")
  boolean csv;

  @Option(
      names = "--separator",
      paramLabel = "NAME",
      description = "comma, semicolon, tab or another character (default: found in the input).")
  @Nullable String separator;

  @Option(
      names = "--header-line",
      paramLabel = "N",
      description = "The line with the names of the columns (default: the first below any title).")
  @Nullable Long headerLine;

  @Option(
      names = "--columns",
      paramLabel = "NAME",
      split = ",",
      description =
          "The names for an input without a header. With --header-line, they replace the header's.")
  List<String> columns = new ArrayList<>();

  @Option(
      names = "--decimal-comma",
      paramLabel = "COLUMNS",
      description = "Convert numbers such as 1.234,5 in these columns to 1234.5.")
  List<String> decimalComma = new ArrayList<>();

  @Option(
      names = "--decimal-point",
      paramLabel = "COLUMNS",
      description = "Convert numbers such as 1,234.5 in these columns to 1234.5.")
  List<String> decimalPoint = new ArrayList<>();

  @Option(
      names = "--date",
      paramLabel = "COLUMNS=PATTERN",
      description =
          "Convert dates or times to ISO 8601, such as 'paid=dd.MM.yyyy HH:mm', or 'paid=serial' for a spreadsheet's numbers.")
  List<String> dates = new ArrayList<>();

  @Option(
      names = "--verbatim",
      paramLabel = "COLUMNS",
      description = "Keep these columns as they are, though they look like local numbers or dates.")
  List<String> verbatim = new ArrayList<>();

  @Option(names = "--short-rows", description = "Cells that are missing at a row's end are empty.")
  boolean shortRows;

  @Option(
      names = "--summary-rows",
      paramLabel = "skip|keep",
      description = "For rows that look like totals or notes (default: refuse them).")
  @Nullable String summaryRows;

  @Option(
      names = "--hidden-rows",
      paramLabel = "skip|keep",
      description = "For a workbook's hidden or filtered rows (default: stop, and ask).")
  @Nullable String hiddenRows;

  @Option(
      names = "--zone",
      paramLabel = "ZONE",
      description =
          "With --date: the zone that a name such as BST or CST means, such as Europe/London.")
  @Nullable String zone;

  @Option(
      names = "--fill-down",
      paramLabel = "COLUMNS",
      description =
          "Give an empty cell in these columns the value above it. With --lines: give these numbers of a record to each of its lines.")
  List<String> fillDown = new ArrayList<>();

  @Option(
      names = "--fill-within",
      paramLabel = "COLUMN",
      description =
          "Fill down only while this column, such as an order's number, is the same or empty.")
  @Nullable String fillWithin;

  @Option(
      names = "--sheet",
      paramLabel = "NAME",
      description = "The sheet of an xlsx file that has several.")
  @Nullable String sheet;

  @Option(
      names = "--leave-out",
      paramLabel = "COLUMNS",
      description = "Do not store these columns, or members of JSON such as user.email.")
  List<String> leaveOut = new ArrayList<>();
}
