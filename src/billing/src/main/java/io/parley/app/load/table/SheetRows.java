package io.parley.app.load.table;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of an xlsx sheet, without the empty ones. It evaluates no formula, and takes the
 * result that was saved with it.
 *
 * <p>Libraries that write workbooks save a formula without a result, or with the placeholder 0. A 0
 * is suspect only if no formula in its column has another result. It then counts as <b>unsaved</b>
 * if the workbook asks to be recalculated on opening and no formula of the whole sheet has another
 * result. It is <b>doubtful</b> if only one of those two holds, or if it is spelled 0.0.
 *
 * <p>These facts and the merged ranges, which follow the last row, are known only after a first
 * pass over the sheet, the {@link Survey}.
 */
final class SheetRows implements Sample.Rows {
  private static final Pattern ADDRESS = Pattern.compile("\\b([A-Z]{1,3})[0-9]+\\b");

  /**
   * Matches a formula that sums its own column, in the shape that {@link #role} gives it: # stands
   * for a cell of that column, as in {@code SUM(#:#)}. A SUBTOTAL over a table's column matches
   * too.
   */
  private static final Pattern SUM =
      Pattern.compile(
          "(SUM|SUBTOTAL|AGGREGATE)\\([0-9,]*+#([#:,+]|\\)\\+SUM\\()*+\\)|SUBTOTAL\\(\\d+,[^\\[]*\\[[^\\[]*]\\)");

  private static final Pattern STATISTIC =
      Pattern.compile("(SUM|AVERAGE|COUNT|MIN|MAX|MEDIAN)\\w*\\([^()]*#:#[^()]*\\)");

  private static final Set<String> HIDDEN = Set.of("1", "true");

  /** The heights with which some programs hide a row. */
  private static final Set<String> FLAT = Set.of("0", "0.0");

  /** The format has no more rows. */
  private static final int MAX_LINE = 1 << 20;

  /** A range of merged cells. Columns count from 0. */
  record Merge(int top, int bottom, int left, int right) {}

  /**
   * What a first pass over the sheet has found.
   *
   * @param computed the columns in which a formula has a result other than 0
   * @param hidden the lines that have a value and are not shown
   */
  record Survey(List<Merge> merges, BitSet computed, boolean recalculates, BitSet hidden) {
    static final Survey NONE = new Survey(List.of(), new BitSet(), false, new BitSet());

    static Survey of(XmlPart xml, boolean recalculates) throws XMLStreamException {
      Survey survey = new Survey(new ArrayList<>(), new BitSet(), recalculates, new BitSet());
      int line = 0;
      int column = -1;
      boolean hidden = false;
      // "formula" says that the previous element was a formula, so that a value is its saved
      // result.
      for (boolean formula = false; xml.nextIn("worksheet"); formula = xml.is("f")) {
        if (xml.is("row")) {
          line = xml.attribute("r").isEmpty() ? line + 1 : Integer.parseInt(xml.attribute("r"));
          column = -1;
          hidden = HIDDEN.contains(xml.attribute("hidden")) || FLAT.contains(xml.attribute("ht"));
        } else if (xml.is("c")) {
          column = column(xml.attribute("r"), column + 1);
        } else if (xml.is("v") || xml.is("is")) {
          String value = xml.is("v") ? xml.text() : xml.richText();
          if (formula && xml.is("v") && !isPlaceholder(value)) {
            survey.computed.set(column);
          }
          if (hidden && !value.isBlank() && line <= MAX_LINE) {
            survey.hidden.set(line);
          }
        } else if (xml.is("mergeCell") && xml.attribute("ref").matches("\\w+\\d:\\w+\\d")) {
          String[] ends = xml.attribute("ref").split(":", -1);
          survey.merges.add(
              new Merge(line(ends[0]), line(ends[1]), column(ends[0], 0), column(ends[1], 0)));
        }
      }
      survey.merges.sort(Comparator.comparingInt(Merge::top));
      return survey;
    }
  }

  final Survey survey;
  private final XmlPart xml;
  private final SheetCells spelling;

  /** The roles of shared formulas, whose text only their first cell has. */
  private final Map<String, Cell.Role> shared = new HashMap<>();

  /** The first cell of each merged range that reaches the current row. */
  private final Map<Merge, Cell> merged = new HashMap<>();

  private int nextMerge;
  private long line;

  /** The most cells that a row has had so far. Later rows are padded to it. */
  private int width;

  SheetRows(XmlPart xml, SheetCells spelling, Survey survey) {
    this.xml = xml;
    this.spelling = spelling;
    this.survey = survey;
  }

  @Override
  public @Nullable Row next() {
    try {
      while (xml.nextIn("worksheet")) {
        Row row = xml.is("row") ? row() : null;
        if (row != null
            && (row.width() > 0
                || row.typed().stream().anyMatch(cell -> cell.type() == Cell.Type.UNSAVED))) {
          return row;
        }
      }
      return null;
    } catch (XMLStreamException | RuntimeException e) {
      throw Workbook.unreadable(e);
    }
  }

  private Row row() throws XMLStreamException {
    line = xml.attribute("r").isEmpty() ? line + 1 : Long.parseLong(xml.attribute("r"));
    // A sheet may have empty cells with a style beyond its table, and lacks those without one.
    List<Cell> cells = new ArrayList<>(Collections.nCopies(width, Cell.EMPTY));
    for (int column = -1; xml.nextIn("row"); ) {
      if (xml.is("c")) {
        column = column(xml.attribute("r"), column + 1);
        Cell cell = cell(column);
        if (!cell.equals(Cell.EMPTY)) {
          cells.addAll(Collections.nCopies(Math.max(0, column + 1 - cells.size()), Cell.EMPTY));
          cells.set(column, cell);
        }
      }
    }
    width = cells.size();
    List<String> texts = new ArrayList<>(cells.stream().map(Cell::text).toList());
    merged.keySet().removeIf(merge -> merge.bottom < line);
    merged.forEach(
        (merge, first) -> {
          // Some programs repeat the value in the covered cells, where nobody sees it.
          if (texts.get(merge.left).isEmpty()
              || (first.isAmount() && first.equals(cells.get(merge.left)))) {
            // The text stays empty, and the typed cell has the merged value: see Row.isMerged.
            texts.set(merge.left, "");
            cells.set(merge.left, first);
          }
        });
    while (nextMerge < survey.merges.size() && survey.merges.get(nextMerge).top <= line) {
      Merge merge = survey.merges.get(nextMerge++);
      if (merge.top == line && merge.left < width) {
        merged.put(merge, cells.get(merge.left));
      }
    }
    return new Row(line, texts, false, cells);
  }

  private Cell cell(int column) throws XMLStreamException {
    String type = xml.attribute("t");
    String style = xml.attribute("s");
    String value = null;
    Cell.Role formula = null;
    while (xml.nextIn("c")) {
      if (xml.is("f")) {
        String group = xml.attribute("si");
        String text = xml.text();
        formula = text.isEmpty() ? shared.getOrDefault(group, Cell.Role.VALUE) : role(text, column);
        if (!group.isEmpty() && formula != Cell.Role.VALUE) {
          shared.put(group, formula);
        }
      } else if (xml.is("v") || xml.is("is")) {
        value = xml.is("v") ? xml.text() : xml.richText();
      }
    }
    if (formula != null && spelling.assumedResult != null) {
      return spelling.cell("", style, spelling.assumedResult, formula);
    }
    Cell cell =
        spelling.cell(
            type, style, value == null ? "" : value, formula == null ? Cell.Role.VALUE : formula);
    if (formula == null) {
      return cell;
    } else if (value == null || (value.isEmpty() && type.matches("n?"))) {
      return new Cell("", Cell.Type.UNSAVED, formula);
    } else if ((survey.recalculates || value.equals("0.0") || survey.computed.isEmpty())
        && !value.isEmpty()
        && isPlaceholder(value)
        && !survey.computed.get(column)) {
      // The result is a suspect 0. The class comment tells when it is unsaved, and when doubtful.
      return new Cell(
          cell.text(),
          survey.recalculates && survey.computed.isEmpty()
              ? Cell.Type.UNSAVED
              : Cell.Type.DOUBTFUL_ZERO,
          formula);
    }
    return cell;
  }

  private static boolean isPlaceholder(String value) {
    return value.isEmpty() || value.equals("0") || value.equals("0.0");
  }

  /**
   * Tells whether a formula sums up its own column. Files have English names of functions, whatever
   * the language of their program.
   */
  private static Cell.Role role(String formula, int column) {
    String shape =
        ADDRESS
            .matcher(formula.toUpperCase(Locale.ROOT).replace("$", ""))
            .replaceAll(address -> column(address.group(1), 0) == column ? "#" : "?");
    // An exclamation mark refers to another sheet.
    if (shape.contains("!") || !(shape.contains("#") || shape.contains("SUBTOTAL"))) {
      return Cell.Role.VALUE;
    }
    shape =
        shape
            .replaceAll("^[=+]+|\\s|_XLFN\\.", "")
            .replaceFirst("^(?:ROUND|IFERROR)\\((.*),[^,]*\\)$", "$1");
    if (shape.matches("#(\\+#)++")) {
      return Cell.Role.ADDITION;
    }
    if (SUM.matcher(shape).matches()) {
      return Cell.Role.SUM;
    }
    return STATISTIC.matcher(shape).matches() ? Cell.Role.STATISTIC : Cell.Role.VALUE;
  }

  private static int line(String address) {
    return Integer.parseInt(address.replaceAll("\\D", ""));
  }

  /**
   * Returns the column of an address such as AB12, counted from 0, or {@code otherwise} if it has
   * no letters. A file may leave out the address of a cell that follows the previous one.
   */
  private static int column(String address, int otherwise) {
    int column = 0;
    for (int i = 0; i < Math.min(3, address.length()) && address.charAt(i) >= 'A'; i++) {
      // In base 36, A is 10, so subtracting 9 counts the letters from 1.
      column = column * 26 + Character.digit(address.charAt(i), 36) - 9;
    }
    return column == 0 ? otherwise : column - 1;
  }
}
