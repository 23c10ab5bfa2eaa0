package io.parley.cli.statement;

import static io.parley.cli.statement.StatementFile.require;

import io.parley.cli.statement.Receipts.Proved;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.internal.StatementStreams;
import io.parley.statement.Heading;
import io.parley.statement.Line;
import io.parley.statement.Records;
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
    return new SignedLine(
        heading,
        read(Records.OPENING, opening, json -> json),
        read(Records.LINE, line.entry(), json -> Line.parse(heading.definition(), json)),
        line,
        id,
        opening.timestamp());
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
