package io.parley.cli;

import com.google.gson.JsonObject;
import io.parley.app.statement.service.SampleCredit;
import io.parley.replica.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** Customers' files with credits, and what the command and the page must say of each. */
@NullMarked
public final class CreditFiles {
  /** A file, and a part of each verifier's answer. */
  public record Case(Path file, boolean holds, String command, String page) {}

  public final List<Case> cases = new ArrayList<>();
  private final Path folder;
  private final SampleCredit node;

  public CreditFiles(Path folder, boolean dated) throws IOException {
    this.folder = folder;
    this.node = new SampleCredit(dated);
    Entry draft = node.correct(node.wrong, "19.00");
    Entry right = node.correct(node.wrong, "19.00");
    node.close();
    addReplacement(right);
    JsonObject earlier = totals();

    node.correct(node.wrong, null);
    node.close();
    String onlyCredits = "-19.00 (nothing billed, 19.00 credited)";
    add(file(List.of(), List.of(right)), true, onlyCredits, onlyCredits);
    if (dated) {
      addTotals(earlier.getAsJsonObject("receipts"));
    }

    Entry again = node.correct(node.wrong, "19.00");
    Entry other = node.correct(node.kept, "19.00");
    node.close();
    List<Entry> kept = List.of(node.kept);
    add(
        file(List.of(again, other), kept),
        true,
        "all 2 entries and 1 credit",
        "2 entries and 1 credit again");
    add(file(List.of(again, draft), kept), false, "counts the same event", "the same event");
    add(file(List.of(node.wrong, again), kept), false, "counts the same event", "the same event");
    add(file(List.of(again, node.wrong), kept), false, "counts the same event", "the same event");

    Entry cancelled = node.correct(node.wrong, null);
    node.correct(node.kept, null);
    node.close();
    add(
        file(List.of(), List.of(again, other)),
        true,
        "count = -2 (0 billed, 2 credited)",
        "-2 (0 billed, 2 credited)");
    add(file(List.of(), List.of(again, again)), false, "is in the file twice", "the same entry");
    add(file(List.of(), List.of(again, right)), false, "counts the same event", "the same event");
    add(file(List.of(), List.of(other, cancelled)), false, "is a void", "got a void");
  }

  private JsonObject totals() throws IOException {
    return new SampleStatements(folder, node.log(), json -> json).totals();
  }

  /** Takes the receipts of another statement. */
  private void addTotals(JsonObject foreign) throws IOException {
    JsonObject file = totals();
    String text = file.toString();
    add(saved(text), true, "x = -19.00", "signed totals alone");
    add(saved(text.replace("-19.00", "-1.00")), false, "values.x: the file", "for values.x");
    add(
        saved(text.replace(SampleCredit.PERIOD, "1999-01")),
        false,
        "period: the file",
        "for period");
    add(
        saved(text.replace("\"status", "\"end\":\"\",\"status")),
        false,
        "member \"end\"",
        "member “end”");
    Function<String, String> swapped =
        part ->
            text.replace(
                file.getAsJsonObject("receipts").get(part).toString(),
                foreign.get(part).toString());
    add(saved(swapped.apply("seal")), false, "receipts.seal: got", "receipts.seal: statement");
    add(saved(swapped.apply("opening")), false, "receipts.line: got", "receipts.line: statement");
  }

  private Path saved(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "", ".json"), text);
  }

  private void addReplacement(Entry right) throws IOException {
    List<Entry> billed = List.of(right);
    List<Entry> wrong = List.of(node.wrong);
    String figure = "-72.00 (19.00 billed, 91.00 credited)";
    add(file(billed, wrong), true, figure, figure);
    add(
        file(billed, List.of()),
        true,
        "lacks 1 of the 1 credit",
        "lacks 1 of the line’s 1 entry and 1 credit");
    add(file(wrong, billed), false, "add up to \"72.00\"", "give “72.00”");
    add(file(billed, List.of(node.foreign)), false, "has the key \"zeta\"", "zeta");
    add(
        file(billed, List.of(node.wrong, node.kept)),
        false,
        "more than the 1 credit",
        "at most the 1");
    add(
        file(billed, wrong, json -> json.replace("-72.00", "-7.00")),
        false,
        "add up to \"-72.00\"",
        "give “-72.00”");
    add(
        file(billed, wrong, json -> json.replace("\"x\":\"91.00", "\"x\":\"9.00")),
        false,
        "they give \"91.00\" for x",
        "give “91.00” for x");
    Path edited = file(billed, wrong);
    Files.writeString(edited, Files.readString(edited).replace("\"credited\":1", "\"credited\":2"));
    add(edited, false, "credited: the file says 2", "gives 2 for credited");
  }

  private Path file(List<Entry> billed, List<Entry> credited) throws IOException {
    return file(billed, credited, json -> json);
  }

  private Path file(List<Entry> billed, List<Entry> credited, UnaryOperator<String> forgery)
      throws IOException {
    return new SampleStatements(folder, node.log(), forgery)
        .save(Files.createTempFile(folder, "", ".json"), billed, credited);
  }

  private void add(Path file, boolean holds, String command, String page) {
    cases.add(new Case(file, holds, command, page));
  }
}
