package io.parley.cli.view;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.statement.StatementFile;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints the statements of a period, or saves one key's file. */
@Command(
    name = "statement",
    description = {
      "Prints a period's statements, or saves a customer's file for parley verify.",
      "With --json, it prints each statement on one line.%n"
    })
public final class StatementCommand extends OnePeriod {
  private static final int PAGE = 10_000;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "NUMBER",
      description = "One statement (default: all of the period).")
  @Nullable Integer number;

  @Option(names = "--key", paramLabel = "KEY", description = "Only the line of this key.")
  @Nullable String key;

  @Option(names = "--site", paramLabel = "NAME", description = "Only the entries from this site.")
  @Nullable String site;

  @Option(
      names = "--by",
      paramLabel = "NAME",
      split = ",",
      description = "Split each key by these: stream, site, or names of fields.")
  List<String> by = new ArrayList<>();

  @Option(names = "--unbilled", description = "Print what the next statement would hold.")
  boolean unbilled;

  @Option(
      names = "--partial",
      description = "With --unbilled: accept lines that leave entries out.")
  boolean partial;

  @Option(
      names = "--account",
      description = "Print each statement's account, by site, instead of its lines.")
  boolean account;

  @Option(names = "--csv", description = "Print CSV for a spreadsheet.")
  boolean csv;

  @Option(
      names = "--separator",
      paramLabel = "NAME",
      description = "For CSV: comma, tab, or semicolon, which also gives decimal commas.")
  @Nullable String separator;

  @Option(
      names = "--raw",
      description = "For CSV that a program reads: add no apostrophes and no byte order mark.")
  boolean raw;

  @Option(
      names = "--ids",
      description = "For CSV: add the statement's id and opening time to each row.")
  boolean ids;

  @Mixin OutputOptions output = new OutputOptions();

  @Option(
      names = "--receipt",
      paramLabel = "FILE",
      description =
          "With --key: save that key's line with its receipts in this file (.gz compresses it).")
  @Nullable Path receipt;

  @Option(names = "--entries", description = "Add the key's entries to that file.")
  boolean entries;

  @Option(names = "--corrections", description = "With --entries: show who signed each credit.")
  boolean corrections;

  @Option(
      names = "--totals-only",
      description = "Leave the view's definition, with its formulas and prices, out of that file.")
  boolean totalsOnly;

  @Option(
      names = "--witnesses",
      paramLabel = "N",
      description = "Fail unless this many witnesses have cosigned that file's receipts.")
  @Nullable Integer witnesses;

  @Override
  protected void execute() {
    checkArguments();
    if (receipt != null) {
      saveReceipt(receipt);
    } else if (csv) {
      download();
    } else if (unbilled) {
      printUnbilled();
    } else {
      printStatements();
    }
    terminal().requireOutput();
  }

  private void checkArguments() {
    refuse(number != null && number < 1, "NUMBER: got %s, want 1 or more".formatted(number));
    refuse("".equals(key), "--key: got an empty value");
    refuse(unbilled && number != null, "--unbilled takes no NUMBER");
    refuse(
        account && (csv || unbilled || key != null || site != null || !by.isEmpty()),
        "--account takes no --csv, --unbilled, --key, --site or --by");
    refuse(csv && wantsJson(), "give either --csv or --json");
    refuse(
        !csv && (separator != null || output.path != null), "--separator and --output need --csv");
    refuse(!csv && (raw || ids), "--raw and --ids need --csv");
    refuse(partial && !unbilled, "--partial needs --unbilled");
    refuse(ids && unbilled, "--unbilled takes no --ids");
    refuse(csv && unbilled && key != null, "--unbilled --csv gives all keys, and takes no --key");
    refuse(
        receipt == null && (entries || witnesses != null),
        "--entries and --witnesses need --receipt");
    refuse(
        totalsOnly && (receipt == null || entries),
        "--totals-only needs --receipt, and takes no --entries");
    refuse(corrections && !entries, "--corrections needs --entries");
    refuse(receipt != null && key == null, "--receipt needs --key");
    refuse(
        receipt != null && (csv || unbilled || !by.isEmpty() || site != null),
        "--receipt takes no --csv, --unbilled, --site or --by");
  }

  private List<String> groups() {
    return Stream.concat(Stream.of("key"), by.stream().map(String::strip)).distinct().toList();
  }

  private Query query() {
    Query query = new Query();
    // Unbilled lines are fetched for all keys, and printUnbilled picks the wanted one.
    query.add("key", unbilled ? null : key);
    query.addNames("by", by.isEmpty() ? List.of() : groups());
    query.add("site", site);
    query.add("separator", separator);
    query.flag("raw", raw);
    query.flag("ids", ids);
    query.flag("partial", partial);
    return query;
  }

  private String pathOf(Fields statement) {
    return periodPath() + "/statements/" + statement.text("number");
  }

  /** The statements that the arguments name. */
  private List<Fields> select(Fields status) {
    List<Fields> all = status.objects("statements");
    if (all.isEmpty() && StatementTables.isExcluded(status)) {
      throw new CommandException(Exit.REFUSED, StatementTables.exclusion(period));
    }
    List<Fields> named =
        all.stream().filter(one -> number == null || one.number("number") == number).toList();
    if (named.isEmpty()) {
      throw new CommandException(
          Exit.REFUSED,
          all.isEmpty()
              ? "%s has no statement yet; see parley close, or add --unbilled".formatted(period)
              : "NUMBER: got %s, but %s has %s".formatted(number, period, numbers(all)));
    }
    return named;
  }

  /**
   * The single statement for a file. The user must choose among several, because a file with only
   * the first would pass for the whole period.
   */
  private Fields selectOne(Fields status) {
    List<Fields> named = select(status);
    refuse(
        named.size() > 1,
        "%s has %s, and a file holds one; give its NUMBER".formatted(period, numbers(named)));
    return named.get(0);
  }

  private static String numbers(List<Fields> statements) {
    return (statements.size() == 1 ? "only statement " : "the statements ")
        + String.join(", ", statements.stream().map(one -> one.text("number")).toList());
  }

  private void printStatements() {
    Fields status = get(periodPath());
    List<Fields> named = select(status);
    for (int i = 0; i < named.size(); i++) {
      Fields statement = read(pathOf(named.get(i)));
      boolean first = i == 0;
      print(
          statement,
          () -> {
            if (!first) {
              terminal().print("");
            }
            terminal()
                .print(
                    "%s; id %s, opened %s"
                        .formatted(
                            StatementTables.title(statement),
                            statement.text("id"),
                            statement.text("opened")));
            printContent(statement);
          });
      boolean lacksKey = key != null && statement.objects("items").isEmpty();
      showWarnings(statement, lacksKey ? erasedLines(named.get(i)) : statement.number("erased"));
    }
    noteUnbilled(status);
  }

  /**
   * Prints a statement's warnings. The node's warning about gone lines counts only one page, so it
   * is replaced by one with the count of all pages.
   */
  private void showWarnings(Fields statement, long erasedLines) {
    List<String> warnings = new ArrayList<>(statement.texts("warnings"));
    int ofOnePage = statement.texts("warningCodes").indexOf("statement-lines-gone");
    if (ofOnePage >= 0) {
      warnings.remove(ofOnePage);
    }
    warnings.forEach(this::warn);
    if (erasedLines > 0) {
      warn(
          "statement %s has lost %s of its lines to an erasure or to expiry"
              .formatted(statement.text("number"), Units.number(erasedLines)));
    }
  }

  /**
   * Counts the statement's erased lines. The response for one key lacks that count, although the
   * key's own line may be among them.
   */
  private long erasedLines(Fields statement) {
    return Pages.all(this::get, pathOf(statement), new Query(), PAGE).number("erased");
  }

  private Fields read(String path) {
    if (!account) {
      return Pages.all(this::get, path, query(), PAGE);
    }
    Fields statement = get(path + "?limit=1");
    List.of("items", "erased", "next", "more").forEach(statement.json()::remove);
    return statement;
  }

  private void printContent(Fields statement) {
    Table recorded = Accounts.bySite(period, Accounts.ofStatement(statement));
    if (account) {
      recorded.print(terminal());
      return;
    }
    printLines(statement, statement.object("definition"));
    // The account is about all keys.
    if (key == null && Accounts.leavesOut(statement)) {
      note("statement %s has this account:".formatted(statement.text("number")));
      recorded.report(terminal());
    }
  }

  private void printUnbilled() {
    Fields result = Pages.all(this::get, periodPath() + "/unbilled", query(), PAGE);
    if (key != null) {
      result.keepItems(item -> item.text("key").equals(key));
    }
    print(result, () -> printLines(result, api().get(path()).object("definition")));
    if (result.flag("partial")) {
      warn("the result is partial");
    }
  }

  private void printLines(Fields result, Fields definition) {
    StatementTables.lines(result.objects("items"), groups(), definition).flush(terminal());
  }

  private void noteUnbilled(Fields status) {
    if (status.number("unbilled") > 0) {
      note(
          "no statement has %s%s of %s yet; see --unbilled"
              .formatted(
                  Units.entries(status.number("unbilled")),
                  StatementTables.withCredits(status),
                  period));
    }
  }

  private void download() {
    Optional<OutputFile> file = output.file();
    if (unbilled) {
      csvOf(periodPath() + "/unbilled").to(file, terminal(), this::progress);
      return;
    }
    Fields status = get(periodPath());
    Fields statement = selectOne(status);
    CsvDownload download = csvOf(pathOf(statement));
    download.to(file, terminal(), this::progress);
    CsvDownload.Rows rows = download.rows();
    showWarnings(
        statement, key != null && rows.hasOnlyHeader() ? erasedLines(statement) : rows.erased());
    noteUnbilled(status);
  }

  private CsvDownload csvOf(String path) {
    return new CsvDownload(api(), filling(), path + "?" + query());
  }

  private void saveReceipt(Path target) {
    OutputFile file = output.named(target);
    Fields status = get(periodPath());
    Fields statement = selectOne(status);
    Query query = query();
    query.flag("entries", entries);
    query.flag("corrections", corrections);
    query.flag("totalsOnly", totalsOnly);
    query.add("witnesses", Objects.toString(witnesses, null));
    StatementFile saved = fetch(pathOf(statement) + "/receipt?" + query, file);
    print(
        Fields.of(
            "file", target.toString(),
            "number", statement.number("number"),
            "status", saved.isSealed() ? "final" : "provisional",
            "entries", saved.entries(),
            "entryReceipts", saved.entryReceipts()),
        "Saved the line of key \"%s\" in statement %s of %s as %s"
            .formatted(key, statement.text("number"), period, target));
    if (!totalsOnly) {
      StatementTables.disclosure(status.object("definition")).ifPresent(this::warn);
    }
    if (!saved.isSealed()) {
      warn("the statement is provisional; save the file again once it is final");
    }
    if (entries && saved.entryReceipts() < saved.entries()) {
      warn(
          "the file has only %s of the key's %s, so nobody can add them up again"
              .formatted(Units.number(saved.entryReceipts()), Units.entries(saved.entries())));
    }
  }

  private StatementFile fetch(String path, OutputFile file) {
    try (ProgressBar bar = progress("downloading", ProgressBar.UNKNOWN)) {
      boolean compress = String.valueOf(receipt).endsWith(".gz");
      StatementDownload download = new StatementDownload(api(), path, compress, bar);
      return file.save(part -> filling().await(() -> download.saveAs(part)));
    } catch (ApiException e) {
      if (e.is("not-signed")) {
        throw new CommandException(Exit.NOT_READY, CommandException.reason(e), e);
      }
      throw e;
    }
  }
}
