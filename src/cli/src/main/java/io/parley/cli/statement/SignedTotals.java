package io.parley.cli.statement;

import static io.parley.cli.statement.StatementFile.require;

import io.parley.app.statement.Records;
import io.parley.cli.statement.Receipts.Proved;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.tlog.VerificationException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One key's totals in a statement, as the receipts of its line and its seal prove them without the
 * view's definition.
 *
 * @param opening the statement's first entry, which may lack its body. Its timestamp matters,
 *     because a restored database can use an id again
 * @param line the JSON of the line
 * @param proof the line's entry and signed head
 */
record SignedTotals(Entry opening, JsonObject line, Proved proof) {
  /** The JSON members that name a statement. Its line and its seal each repeat them. */
  static final List<String> TITLE = List.of("view", "period", "number");

  /** Checks the receipts of a totals file, which it takes by their names. */
  static SignedTotals verify(Map<String, String> texts, Receipts receipts) {
    // A totals file hides the opening's body, which has the definition. So only the opening's
    // header is verified, and the line itself supplies the title that the seal must match.
    Entry opening =
        receipts.verify("receipts.opening", text(Records.OPENING, texts), false).entry();
    JsonObject line = read(Records.LINE, part(Records.LINE, texts, receipts).entry(), json -> json);
    return verify(opening, line, texts, receipts);
  }

  /** Checks that the line and the seal belong to this opening, and have this {@link #TITLE}. */
  static SignedTotals verify(
      Entry opening, JsonObject title, Map<String, String> texts, Receipts receipts) {
    expect(
        Records.OPENING,
        "stream",
        opening.stream(),
        StatementStreams.of(title.getString("view", "")));
    Proved line = part(Records.LINE, texts, receipts);
    JsonObject json = requireOf(Records.LINE, line.entry(), title, opening);
    require(
        line.entry().origin().equals(opening.origin())
            && line.entry().sequence() > opening.sequence(),
        "receipts.line: the entry does not follow the opening in its log");
    if (texts.containsKey(Records.SEAL)) {
      requireOf(Records.SEAL, part(Records.SEAL, texts, receipts).entry(), title, opening);
    }
    SignedTotals totals = new SignedTotals(opening, json, line);
    // Only a supplement, whose number is above 1, can credit. It may then bill nothing.
    long entries = totals.number("entries");
    long credited = totals.number("credited");
    require(
        credited == 0 || (credited > 0 && totals.number("number") > 1),
        "receipts.line: it credits entries that no earlier statement can have billed");
    require(entries > 0 || (entries == 0 && credited > 0), "the signed line has no entries");
    require(json.get("values") instanceof JsonObject, "the signed line has no values");
    return totals;
  }

  /** A member of the line, or 0 if it has none. */
  long number(String name) {
    return line.get(name) instanceof JsonNumber number ? number.longValue() : 0;
  }

  String id() {
    return EntryRef.of(opening).toString();
  }

  String title() {
    return "statement %s of %s in view \"%s\""
        .formatted(number("number"), line.getString("period", ""), line.getString("view", ""));
  }

  private static String text(String type, Map<String, String> texts) {
    String text = texts.get(type);
    if (text == null) {
      throw new VerificationException("receipts." + type + " is missing");
    }
    return text;
  }

  /**
   * Verifies the receipt of one part of the statement, such as its line. The entry must have that
   * type, and the writer under which nodes store statements, so that a user's entry cannot pass for
   * it.
   */
  static Proved part(String type, Map<String, String> texts, Receipts receipts) {
    Proved proved = receipts.verify("receipts." + type, text(type, texts));
    expect(type, "writer", proved.entry().attributes().writer(), StatementStreams.WRITER);
    expect(type, "type", read(type, proved.entry(), json -> json).getString("type", null), type);
    return proved;
  }

  /** Checks that an entry belongs to the statement with this opening, and returns its JSON. */
  private static JsonObject requireOf(String type, Entry entry, JsonObject title, Entry opening) {
    expect(type, "stream", entry.stream(), opening.stream());
    JsonObject json = read(type, entry, same -> same);
    expect(type, "statement", Records.text(json, "statement"), EntryRef.of(opening).toString());
    TITLE.forEach(name -> expect(type, name, json.get(name), title.get(name)));
    return json;
  }

  private static void expect(
      String type, String what, @Nullable Object got, @Nullable Object wanted) {
    require(
        Objects.equals(got, wanted),
        "receipts.%s: got an entry whose %s is %s, want %s"
            .formatted(type, what, Objects.toString(got, "missing"), wanted));
  }

  static <T> T read(String type, Entry entry, Function<JsonObject, T> form) {
    try {
      return Records.read(entry.payload(), form);
    } catch (IllegalArgumentException e) {
      throw new VerificationException("receipts." + type + ": " + e.getMessage());
    }
  }
}
