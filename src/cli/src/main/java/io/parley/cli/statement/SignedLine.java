package io.parley.cli.statement;

import static io.parley.cli.statement.SignedTotals.read;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.view.Measure;
import io.parley.replica.Entry;
import jakarta.json.JsonObject;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One key's line of a statement, as the receipts in a customer's file prove it. They are the
 * receipts of the statement's opening, which has the view's definition, of the line itself, and of
 * the seal if the statement is final.
 *
 * @param heading what the opening says: the view's definition, the period and the statement's
 *     number
 * @param opening the JSON of the opening
 * @param line the key's totals, read with that definition
 * @param totals the same line as raw JSON, with its proof
 */
record SignedLine(Heading heading, JsonObject opening, Line line, SignedTotals totals) {

  /**
   * Verifies the receipts, and reads the line. Unlike the line of a totals file, it must have the
   * view, period and number that the opening's body gives.
   *
   * @param texts the file's receipts by their names: {@code opening}, {@code line} and perhaps
   *     {@code seal}
   * @param receipts checks each of them against the trusted keys
   */
  static SignedLine verify(Map<String, String> texts, Receipts receipts) {
    Entry opening = SignedTotals.part(Records.OPENING, texts, receipts).entry();
    Heading heading = read(Records.OPENING, opening, Heading::parse);
    SignedTotals totals = SignedTotals.verify(opening, heading.title().build(), texts, receipts);
    Line line =
        read(Records.LINE, totals.proof().entry(), json -> Line.parse(heading.definition(), json));
    return new SignedLine(heading, read(Records.OPENING, opening, json -> json), line, totals);
  }

  /**
   * Whether a value can be shown as a billed part minus a credited part. A line with credits holds
   * only the difference of a count or a sum: if it bills 50 and credits 20, its value is 30. The
   * two parts are added up from the line's groups, which a line without detail lacks.
   *
   * @param value the index of the value in the view's definition
   */
  boolean hasParts(int value) {
    Measure.Kind kind = heading.definition().values().get(value).kind();
    return line.credited() > 0
        && line.detail() != Line.Detail.NONE
        && (kind == Measure.Kind.COUNT || kind == Measure.Kind.SUM);
  }

  /** The billed or the credited part of a value that {@link #hasParts}. */
  @Nullable String partOf(int value, Side side) {
    return side.sum(line, heading.definition().values()).text(value);
  }
}
