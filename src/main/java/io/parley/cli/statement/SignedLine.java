package io.parley.cli.statement;

import static io.parley.cli.statement.StatementFile.require;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Line;
import io.parley.app.statement.Records;
import io.parley.app.view.Measure;
import io.parley.cli.statement.Receipts.Proved;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.StatementStreams;
import io.parley.tlog.VerificationException;
import jakarta.json.JsonObject;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the receipts of an opening, a line and a seal prove together.
 *
 * @param opening the JSON of the opening
 * @param proof of the line
 * @param opened the timestamp of the opening. A restored database can use an id again
 */
record SignedLine(
    Heading heading, JsonObject opening, Line line, Proved proof, String id, long opened) {

  /** Takes the texts by their names in the file. */
  static SignedLine verify(Map<String, String> texts, Receipts receipts) {
    Entry opening = part(Records.OPENING, texts, receipts).entry();
    Heading heading = read(Records.OPENING, opening, Heading::parse);
    requireStream(Records.OPENING, opening, heading);
    String id = EntryRef.of(opening).toString();

    Proved line = part(Records.LINE, texts, receipts);
    requireOf(Records.LINE, line.entry(), heading, id);
    require(
        line.entry().origin().equals(opening.origin())
            && line.entry().sequence() > opening.sequence(),
        "receipts.line: the entry does not follow the opening in its log");
    if (texts.containsKey(Records.SEAL)) {
      requireOf(Records.SEAL, part(Records.SEAL, texts, receipts).entry(), heading, id);
    }
    Line parsed = read(Records.LINE, line.entry(), json -> Line.parse(heading.definition(), json));
    require(
        parsed.credited() == 0 || (parsed.credited() > 0 && heading.number() > 1),
        "receipts.line: it credits entries that no earlier statement can have billed");
    require(
        parsed.entries() > 0 || (parsed.entries() == 0 && parsed.credited() > 0),
        "the signed line has no entries");
    return new SignedLine(
        heading,
        read(Records.OPENING, opening, json -> json),
        parsed,
        line,
        id,
        opening.timestamp());
  }

  /** Whether a value is a difference, whose two parts the line's groups give. */
  boolean hasParts(int value) {
    Measure.Kind kind = heading.definition().values().get(value).kind();
    return line.credited() > 0
        && line.detail() != Line.Detail.NONE
        && (kind == Measure.Kind.COUNT || kind == Measure.Kind.SUM);
  }

  /** See {@link #hasParts}. */
  @Nullable String partOf(int value, Side side) {
    return side.sum(line, heading.definition().values()).text(value);
  }

  private static Proved part(String type, Map<String, String> texts, Receipts receipts) {
    String text = texts.get(type);
    if (text == null) {
      throw new VerificationException("receipts." + type + " is missing");
    }
    Proved proved = receipts.verify("receipts." + type, text);
    expect(type, "writer", proved.entry().attributes().writer(), StatementStreams.WRITER);
    expect(type, "type", read(type, proved.entry(), json -> json).getString("type", null), type);
    return proved;
  }

  private static void requireStream(String type, Entry entry, Heading heading) {
    expect(type, "stream", entry.stream(), StatementStreams.of(heading.view()));
  }

  private static void requireOf(String type, Entry entry, Heading heading, String id) {
    requireStream(type, entry, heading);
    JsonObject json = read(type, entry, same -> same);
    expect(type, "statement", Records.text(json, "statement"), id);
    heading.title().build().forEach((name, value) -> expect(type, name, json.get(name), value));
  }

  private static void expect(String type, String what, @Nullable Object got, Object wanted) {
    require(
        Objects.equals(got, wanted),
        "receipts.%s: got an entry whose %s is %s, want %s"
            .formatted(type, what, Objects.toString(got, "missing"), wanted));
  }

  private static <T> T read(String type, Entry entry, Function<JsonObject, T> form) {
    try {
      return Records.read(entry.payload(), form);
    } catch (IllegalArgumentException e) {
      throw new VerificationException("receipts." + type + ": " + e.getMessage());
    }
  }
}
