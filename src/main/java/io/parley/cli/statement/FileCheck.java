package io.parley.cli.statement;

import static io.parley.cli.statement.StatementFile.require;

import io.parley.cli.support.Units;
import io.parley.statement.Heading;
import io.parley.tlog.Policy;
import io.parley.view.Measure;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks one customer's file offline. */
public final class FileCheck {
  /** As the API writes times. */
  private static final DateTimeFormatter MICROS =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter();

  /**
   * What a file proves.
   *
   * @param title the statement's view, period and number
   * @param identity tells it apart from another statement with that title
   * @param report the lines to print
   */
  public record Result(
      Path path, String title, String identity, boolean isFinal, List<String> report) {}

  private final Receipts receipts;
  private final List<String> report = new ArrayList<>();
  private @Nullable SignedLine signed;
  private @Nullable EntryCheck entries;

  private FileCheck(Policy policy) {
    this.receipts = new Receipts(policy);
  }

  /**
   * Says what the file proves, or throws a {@link io.parley.tlog.VerificationException}.
   *
   * @param in the content of {@code path}
   */
  public static Result verify(Path path, InputStream in, Policy policy) throws IOException {
    FileCheck check = new FileCheck(policy);
    StatementFile file = StatementFile.read(in, check::entriesAfter);
    SignedLine line = check.signed(file);
    compare(file, line);
    if (file.hasEntries() && check.entries == null) {
      // An editor has sorted the members, so the entries came before their definition.
      if (!Files.isRegularFile(path)) {
        throw new IOException(
            "entryReceipts comes before receipts, which needs a file, not a pipe");
      }
      try (InputStream again = Files.newInputStream(path)) {
        StatementFile.read(again, same -> check.entriesAfter(file));
      }
    }
    check.describe(file, line);
    return new Result(
        path,
        line.heading().toString(),
        "id %s, opened %s".formatted(line.id(), opened(line)),
        file.isSealed(),
        check.report);
  }

  private static String opened(SignedLine line) {
    return MICROS.format(Instant.EPOCH.plus(line.opened(), ChronoUnit.MICROS));
  }

  private Consumer<String> entriesAfter(StatementFile file) {
    if (file.receipts.isEmpty()) {
      return receipt -> {};
    }
    EntryCheck check = new EntryCheck(signed(file), receipts);
    entries = check;
    return check::add;
  }

  private SignedLine signed(StatementFile file) {
    if (signed == null) {
      signed = SignedLine.verify(file.receipts, receipts);
    }
    return signed;
  }

  private static void compare(StatementFile file, SignedLine signed) {
    for (String name : List.of("view", "period", "number", "start", "end")) {
      compare(name, file.members.get(name), "opening", signed.opening().get(name));
    }
    JsonObject line = signed.line().json(signed.heading().definition()).build();
    for (String name : List.of("key", "entries")) {
      compare(name, file.members.get(name), "line", line.get(name));
    }
    JsonObject values = line.getJsonObject("values");
    values.forEach(
        (name, value) -> compare("values." + name, file.values.get(name), "line", value));
    file.values.forEach(
        (name, value) -> compare("values." + name, value, "line", values.get(name)));
    JsonValue status = file.members.get("status");
    require(
        status instanceof JsonString text && text.getString().equals(status(file)),
        "status: the file says %s, but it has %s seal, which means \"%s\""
            .formatted(status, file.isSealed() ? "a" : "no", status(file)));
  }

  private static String status(StatementFile file) {
    return file.isSealed() ? "final" : "provisional";
  }

  private static void compare(
      String name, @Nullable JsonValue shown, String part, @Nullable JsonValue signed) {
    // A formatter may write 1000000 as 1e6.
    boolean same =
        (shown instanceof JsonNumber one && signed instanceof JsonNumber other)
            ? one.bigDecimalValue().compareTo(other.bigDecimalValue()) == 0
            : Objects.equals(shown, signed);
    require(
        same,
        "%s: the file says %s, but the signed %s says %s"
            .formatted(
                name,
                Objects.toString(shown, "nothing"),
                part,
                Objects.toString(signed, "nothing")));
  }

  private void describe(StatementFile file, SignedLine line) {
    Heading heading = line.heading();
    String added =
        entries == null
            ? "no: the file has no entries, so the totals were not added up again"
            : entries.finish();
    report.add(
        "proved: the line of key %s in %s".formatted(Values.quoted(line.line().key()), heading));
    add(
        "status",
        status(file) + (file.isSealed() ? "" : ": another statement may still supersede it"));
    add("from", line.opening().getString("start"));
    add("until", line.opening().getString("end"));
    add("entries", Units.number(line.line().entries()));
    for (int i = 0; i < heading.definition().values().size(); i++) {
      Measure measure = heading.definition().values().get(i);
      String figure = line.line().values().get(i);
      String unit = measure.unit() == null ? "" : " " + measure.unit();
      add("value", measure.name() + " = " + (figure == null ? "none" : figure + unit));
    }
    add("added up", added);
    add("definition", heading.definition().json().toString());
    add("id", line.id());
    add("opened", opened(line));
    Policy.Verified head = line.proof().signed();
    add("signed by", head.key().toString());
    add(
        "witnesses",
        head.witnesses().isEmpty()
            ? "none checked"
            : head.witnesses().stream()
                .map(Policy.Witnessed::name)
                .collect(Collectors.joining(", ")));
    report.add("This does not prove that no entry was left out; parley recompute checks that.");
  }

  private void add(String label, String value) {
    report.add("  %-10s %s".formatted(label, value));
  }
}
