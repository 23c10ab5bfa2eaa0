package io.parley.cli.view;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.DefinitionFile;
import io.parley.cli.remote.EntryName;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.FormulaException;
import io.parley.cli.remote.Payloads;
import io.parley.cli.remote.StoredDefinitions;
import io.parley.cli.support.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores a view's definition, or tries it. */
@Command(
    name = "define",
    description = {
      "Creates or replaces a view, which then fills in the background.",
      "A definition: {\"streams\":[\"sales\"], \"time\":\"/date\", \"zone\":\"Europe/Berlin\", \"fields\":{\"shop\":\"/shop\"}, \"values\":{\"total\":{\"sum\":\"/amount\"}}}",
      "With \"computed\":{\"amount\":\"quantity * price\"}, the name amount can stand in place of a path.",
      "For statements, add \"period\":\"month\". With \"grace\":\"P3D\", each closes by itself.%n"
    })
final class DefineCommand extends OneView {
  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The definition in JSON (default: standard input).")
  Path file = DefinitionFile.STANDARD_INPUT;

  @Option(
      names = "--from",
      paramLabel = "PERIOD",
      description = "Change the view only from this period on. Earlier ones keep their definition.")
  @Nullable String from;

  @Option(
      names = "--if-absent",
      description =
          "Leave an existing view as it is, which needs no admin rights. Use this in set-up scripts.")
  boolean ifAbsent;

  @Mixin ConfirmOption confirm = new ConfirmOption();

  @Option(
      names = "--dry-run",
      description = "Store nothing, and show what the view would make of the latest entries.")
  boolean dryRun;

  @Option(
      names = {"-n", "--lines"},
      paramLabel = "N",
      description = "How many entries a dry run shows (default: 20).")
  @Nullable Integer count;

  @Override
  protected void execute() {
    refuse(count != null && !dryRun, "--lines needs --dry-run");
    refuse(ifAbsent && (dryRun || from != null), "--if-absent takes no --from or --dry-run");
    Query query = new Query();
    query.add("from", from);
    query.flag("ifAbsent", ifAbsent);
    String path = path();
    // The node gets the text itself, so that it alone decides what the definition means.
    String text = DefinitionFile.read(file, terminal());
    if (dryRun) {
      query.add("dryRun", "true");
      query.add("limit", Objects.toString(count, "20"));
      Fields trial = put(query.at(path), text);
      print(trial, () -> showTrial(Fields.parse(text).orElseThrow(), trial.objects("items")));
      trial.texts("warnings").forEach(this::note);
      trial.texts("dropped").forEach(this::warn);
    } else {
      Optional<Fields> before = api().find(path);
      Fields view = confirm.send(terminal(), query.at(path), to -> define(to, text, before));
      print(view, outcome(before, view));
      view.texts("warnings").forEach(this::warn);
    }
  }

  /** With --if-absent, the right to read an existing view is enough. */
  private Fields define(String path, String text, Optional<Fields> before) {
    try {
      return put(path, text);
    } catch (ApiException e) {
      return before.filter(present -> ifAbsent && e.status == 403).orElseThrow(() -> e);
    }
  }

  private Fields put(String path, String text) {
    try {
      return StoredDefinitions.put(api(), path, text);
    } catch (ApiException e) {
      throw FormulaException.explain(e, Fields.parse(text).orElseThrow());
    }
  }

  private String outcome(Optional<Fields> before, Fields view) {
    if (before.isEmpty()) {
      return "Created the view " + name;
    }
    if (before.get().text("defined").equals(view.text("defined"))) {
      return "The view %s is unchanged".formatted(name);
    }
    return from == null
        ? "Replaced the view %s, which fills again".formatted(name)
        : "Changed the view %s from %s on".formatted(name, from);
  }

  private void showTrial(Fields definition, List<Fields> entries) {
    EntryColumns columns = new EntryColumns(definition);
    Set<String> computed = definition.object("computed").json().keySet();
    List<String> headings = new ArrayList<>();
    // The sign tells a computed value from a field or a value of the same name.
    computed.forEach(one -> headings.add("=" + EntryColumns.heading(one)));
    headings.addAll(List.of("OUTCOME", "REASON", "PAYLOAD"));
    Table table = columns.table(headings.toArray(String[]::new));
    for (Fields entry : entries) {
      List<String> cells = new ArrayList<>();
      computed.forEach(one -> cells.add(computedCell(entry, one)));
      cells.addAll(
          List.of(entry.text("outcome"), entry.text("reason"), EntryColumns.payload(entry)));
      table.row(columns.cells(entry, cells.toArray(String[]::new)));
    }
    table.flush(terminal());
    computed.forEach(one -> noteErrors(entries, one));
    terminal().error("Nothing was stored. " + summary(entries));
  }

  private static String computedCell(Fields entry, String computed) {
    return entry.object("errors").has(computed)
        ? "(error)"
        : Payloads.shortened(EntryColumns.cell(entry.object("computed"), computed));
  }

  /** Gives each reason once. */
  private void noteErrors(List<Fields> entries, String computed) {
    Set<String> reasons = new HashSet<>();
    for (Fields entry : entries) {
      String reason = entry.object("errors").text(computed);
      if (!reason.isEmpty() && reasons.add(reason)) {
        note("computed.%s fails for %s: %s".formatted(computed, EntryName.textOf(entry), reason));
      }
    }
  }

  private static String summary(List<Fields> entries) {
    if (entries.isEmpty()) {
      return "The node has no entries of these streams to try.";
    }
    return Stream.of("counted", "rejected", "skipped")
        .map(
            outcome ->
                entries.stream().filter(entry -> entry.text("outcome").equals(outcome)).count()
                    + " "
                    + outcome)
        .collect(Collectors.joining(", ", "Of the latest entries: ", "."));
  }
}
