package io.parley.api.csv;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.http.MediaTypes;
import io.parley.api.text.StrictText;
import io.parley.replica.Entry;
import io.parley.text.internal.FormulaMarks;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.QuoteMode;
import org.jspecify.annotations.Nullable;

/** Writes RFC 4180 cell by cell. A null is an empty cell, and an empty text is a quoted one. */
public final class CsvWriter {
  /** The columns that {@link #payload} fills. No field of a view can have a dot in its name. */
  public static final List<String> PAYLOAD = List.of("payload", "payload.base64");

  /** LibreOffice splits at all three separators by default. */
  private static final Pattern SEPARATOR = Pattern.compile("[,;\\t]");

  /**
   * A plain number with at most 11 digits before the point. Spreadsheets show longer ones with an
   * exponent, or round them.
   */
  private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]{0,10})(\\.[0-9]+)?");

  private final OutputStream out;
  private final Separator separator;
  private final boolean raw;
  private final CSVFormat plain;
  private final CSVFormat quoted;
  private final StringBuilder row = new StringBuilder();
  private int cells;

  /** Writes for a spreadsheet. */
  public CsvWriter(OutputStream out, Separator separator) {
    this(out, separator, false);
  }

  /**
   * @param raw whether to leave texts as they are, and to write no byte order mark
   */
  CsvWriter(OutputStream out, Separator separator, boolean raw) {
    this.raw = raw;
    this.out = out;
    this.separator = separator;
    this.plain = CSVFormat.RFC4180.builder().setDelimiter(separator.delimiter).get();
    this.quoted = plain.builder().setQuoteMode(QuoteMode.ALL).get();
  }

  /** Begins the file. Without the byte order mark, Excel would not read it as UTF-8. */
  public void header(List<String> columns) throws IOException {
    if (!raw) {
      out.write("\uFEFF".getBytes(UTF_8));
    }
    for (String column : columns) {
      text(column);
    }
    endRow();
  }

  /** A user's text, which stays text in a spreadsheet unless the file is raw. */
  public void text(@Nullable String text) throws IOException {
    boolean quote = text != null && (text.isEmpty() || SEPARATOR.matcher(text).find());
    print(
        quote ? quoted : plain,
        text == null || raw
            ? text
            : FormulaMarks.add(SpreadsheetText.of(text), separator.delimiter));
  }

  /** A text of Parley's own that cannot be a formula, such as a time. */
  public void literal(@Nullable String text) throws IOException {
    print(plain, text);
  }

  /** A decimal number, written with a point. */
  public void number(@Nullable String number) throws IOException {
    String cell = number == null ? null : number.replace('.', separator.decimal);
    print(cell != null && SEPARATOR.matcher(cell).find() ? quoted : plain, cell);
  }

  /** A value whose type is unknown: a number if it is written as a plain one, otherwise text. */
  public void numberOrText(@Nullable String value) throws IOException {
    if (value != null && DECIMAL.matcher(value).matches()) {
      number(value);
    } else {
      text(value);
    }
  }

  /** The two cells of {@link #PAYLOAD}. The second is for bytes that are not text. */
  public void payload(Entry entry) throws IOException {
    if (!entry.hasBody()) {
      text(null);
      text(null);
      return;
    }
    byte[] bytes = entry.payload();
    String text =
        MediaTypes.textCharset(entry.mediaType())
            .flatMap(charset -> StrictText.decode(bytes, 0, bytes.length, charset))
            .orElse(null);
    text(text);
    text(text == null ? Base64.getEncoder().encodeToString(bytes) : null);
  }

  private void print(CSVFormat format, @Nullable String cell) throws IOException {
    format.print(cell, row, cells++ == 0);
  }

  public void endRow() throws IOException {
    if (row.isEmpty()) {
      // Readers skip an empty line.
      quoted.print("", row, true);
    }
    plain.println(row);
    out.write(row.toString().getBytes(UTF_8));
    row.setLength(0);
    cells = 0;
  }

  /** Sends the rows so far. From then on, a failure cannot change the response's status. */
  public void flush() throws IOException {
    out.flush();
  }
}
