package io.parley.cli.statement;

import static io.parley.cli.statement.StatementFile.require;

import io.parley.app.statement.Heading;
import io.parley.app.statement.Records;
import io.parley.app.view.EventTime;
import io.parley.app.view.Measure;
import io.parley.cli.signer.SiteProofs;
import io.parley.cli.support.Units;
import io.parley.cli.support.UserFiles;
import io.parley.tlog.Policy;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks a customer's statement file offline, for {@code parley verify}.
 *
 * <p>The file has one key's line of a statement in readable form, the receipts that prove it, and
 * optionally the receipts of the entries that it bills and credits. The check verifies the {@link
 * SignedLine}, compares the readable members with that, and has an {@link EntryCheck} add up the
 * entries again. A <b>totals file</b> lacks the view's definition, and so proves only the {@link
 * SignedTotals}.
 */
public final class FileCheck {
  /** As the API writes times. */
  private static final DateTimeFormatter MICROS =
      new DateTimeFormatterBuilder().appendInstant(6).toFormatter();

  /**
   * What a file proves.
   *
   * @param title the statement's view, period and number
   * @param identity tells it apart from another statement with that title
   * @param lacksEntries whether it has fewer receipts of billed entries than its line counts
   * @param lacksCredits the same for credited entries
   * @param listsEntries whether it was fetched with its entries, so that absent ones may be gone
   * @param report the lines to print
   * @param doubt says which required signatures cannot be checked, because their entries are absent
   */
  public record Result(
      Path path,
      String title,
      String identity,
      boolean isFinal,
      boolean lacksEntries,
      boolean lacksCredits,
      boolean listsEntries,
      List<String> report,
      Optional<String> doubt) {
    /** Whether the other file has a different, final statement with the same title. */
    boolean yieldsTo(Result other) {
      return other.isFinal && title.equals(other.title) && !identity.equals(other.identity);
    }
  }

  private final Receipts receipts;
  private final SiteProofs proofs;
  private final List<Inclusion> sought;
  private final List<String> report = new ArrayList<>();
  private @Nullable SignedLine signed;

  /** Null until the reader reaches a list of entries, and so for a file without any. */
  private @Nullable EntryCheck entries;

  /**
   * Whether a list of entries came before the statement's receipts, which needs a second reading.
   */
  private boolean skippedEntries;

  private Optional<String> doubt = Optional.empty();

  private FileCheck(Policy policy, SiteProofs proofs, List<Inclusion> sought) {
    this.sought = sought;
    this.proofs = proofs;
    this.receipts = new Receipts(policy);
  }

  /**
   * Says what the file proves, or throws a {@link io.parley.tlog.VerificationException}.
   *
   * @param in the content of {@code path}
   * @param sought the checks of {@code --includes}, which are given each entry of the file
   */
  public static Result verify(
      Path path, InputStream in, Policy policy, SiteProofs proofs, Inclusion... sought)
      throws IOException {
    FileCheck check = new FileCheck(policy, proofs, List.of(sought));
    StatementFile file = StatementFile.read(in, check::entriesAfter);
    if (file.hasTotalsOnly()) {
      return check.result(path, file, check.verifyTotals(file));
    }
    SignedLine line = check.signed(file);
    compare(file, line);
    if (check.skippedEntries) {
      // The members were reordered, as by a tool that sorts JSON, so the entries came before the
      // definition that is needed to check them. Start again with the definition known.
      if (!Files.isRegularFile(path)) {
        throw new IOException(
            "entryReceipts or creditReceipts comes before receipts, which needs a file, not a pipe; save it, and give the name of that file");
      }
      check.entries = null;
      try (InputStream again = UserFiles.unzipped(Files.newInputStream(path))) {
        StatementFile.read(again, same -> check.entriesAfter(file));
      }
    }
    check.describe(file, line);
    return check.result(path, file, line.totals());
  }

  private Result result(Path path, StatementFile file, SignedTotals totals) {
    return new Result(
        path,
        totals.title(),
        identity(totals),
        file.isSealed(),
        file.entryReceipts() < file.entries(),
        file.creditReceipts() < file.credited(),
        file.listsEntries(),
        report,
        doubt);
  }

  static String identity(SignedTotals totals) {
    return "id %s, opened %s".formatted(totals.id(), opened(totals));
  }

  private SignedTotals verifyTotals(StatementFile file) {
    SignedTotals totals = SignedTotals.verify(file.receipts, receipts);
    SignedTotals.TITLE.forEach(
        name -> compare(name, file.members.get(name), "line", totals.line().get(name)));
    compareLine(file, totals.line());
    require(
        !proofs.areRequired(), "a site's signature is required, but a totals file has no entries");
    describeStatus(file, totals);
    describeCounts(totals);
    JsonObject values = totals.line().getJsonObject("values");
    values.keySet().forEach(name -> add("value", name + " = " + values.getString(name, "none")));
    describeSignatures(totals);
    report.add(
        "This proves the signed totals alone. The file has no entries, formulas or units, so the totals were not added up again.");
    return totals;
  }

  private static String opened(SignedTotals totals) {
    return MICROS.format(EventTime.instant(totals.opening().timestamp()));
  }

  /**
   * Returns what takes a list of entries. If the statement's own receipts have not been read yet,
   * the list is skipped, and the file is read a second time.
   */
  private StatementFile.Lists entriesAfter(StatementFile file) {
    if (file.receipts.isEmpty()) {
      skippedEntries = true;
      return (side, receipt) -> {};
    }
    if (entries == null) {
      entries = new EntryCheck(signed(file), receipts, proofs, sought);
    }
    return entries;
  }

  private SignedLine signed(StatementFile file) {
    if (signed == null) {
      signed = SignedLine.verify(file.receipts, receipts);
    }
    return signed;
  }

  /** Fails unless the file's readable members, which anyone can edit, equal the signed ones. */
  private static void compare(StatementFile file, SignedLine signed) {
    for (String name : List.of("view", "period", "number", "start", "end")) {
      compare(name, file.members.get(name), "opening", signed.opening().get(name));
    }
    if (file.members.containsKey(Heading.RULES)) {
      JsonValue rules = signed.opening().getJsonObject("definition").get(Heading.RULES);
      compare(Heading.RULES, file.members.get(Heading.RULES), "opening", rules);
    }
    compareLine(file, signed.line().json(signed.heading().definition()).build());
  }

  private static void compareLine(StatementFile file, JsonObject line) {
    for (String name : List.of("key", "entries", "credited")) {
      compare(name, file.members.get(name), "line", line.get(name));
    }
    // The values are compared in both directions, so that the file can neither omit nor add one.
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
    describeStatus(file, line.totals());
    add("from", line.opening().getString("start"));
    add("until", line.opening().getString("end"));
    describeCounts(line.totals());
    for (int i = 0; i < heading.definition().values().size(); i++) {
      add("value", value(line, i));
    }
    add("added up", added);
    // A file without entries gets an empty check, which finds that no site's signature is proved.
    EntryCheck checked = entries == null ? new EntryCheck(line, receipts, proofs, sought) : entries;
    doubt = checked.requireSignatures(file);
    checked.signers().forEach(phrase -> add("sites", phrase));
    add("definition", heading.definition().json().toString());
    describeSignatures(line.totals());
    report.add(
        "This does not prove that no entry was left out; parley recompute checks that, also for the entries of sites.");
  }

  private void describeStatus(StatementFile file, SignedTotals totals) {
    report.add(
        "proved: the line of key %s in %s"
            .formatted(Values.quoted(Records.text(totals.line(), "key")), totals.title()));
    add(
        "status",
        status(file) + (file.isSealed() ? "" : ": another statement may still supersede it"));
  }

  private void describeCounts(SignedTotals totals) {
    long credited = totals.number("credited");
    add("entries", Units.number(totals.number("entries")) + (credited == 0 ? "" : " billed"));
    if (credited > 0) {
      add("credited", Units.entries(credited) + " that earlier statements have billed");
    }
  }

  private void describeSignatures(SignedTotals totals) {
    add("id", totals.id());
    add("opened", opened(totals));
    Policy.Verified head = totals.proof().signed();
    add("signed by", head.key().toString());
    add(
        "witnesses",
        head.witnesses().isEmpty()
            ? "none checked"
            : head.witnesses().stream()
                .map(Policy.Witnessed::name)
                .collect(Collectors.joining(", ")));
  }

  private static String value(SignedLine line, int index) {
    Measure measure = line.heading().definition().values().get(index);
    String figure = line.line().values().get(index);
    String unit = measure.unit() == null ? "" : " " + measure.unit();
    String text = measure.name() + " = " + (figure == null ? "none" : figure + unit);
    return line.hasParts(index)
        ? "%s (%s billed, %s credited)"
            .formatted(
                text,
                Objects.requireNonNullElse(line.partOf(index, Side.BILLED), "nothing"),
                Objects.requireNonNullElse(line.partOf(index, Side.CREDITED), "nothing"))
        : text;
  }

  private void add(String label, String value) {
    report.add("  %-10s %s".formatted(label, value));
  }
}
