package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Closes a period, and waits for its statement. */
@Command(
    name = "close",
    description = {
      "Closes a period into a statement, or its late entries and credits into a supplement.",
      "It shows the period's account on standard error.%n"
    })
public final class CloseCommand extends OnePeriod {
  private record Closed(Fields statement, boolean created) {}

  @Option(
      names = "--force",
      description =
          "Close it although it has not ended or nodes or sites are missing. The rest goes into a supplement.")
  boolean force;

  @Option(
      names = "--partial",
      description =
          "Close it although it leaves out rejected, conflicting or lost entries, or dead letters.")
  boolean partial;

  @Option(
      names = "--dry-run",
      description = "Only show the period's account and what it would bill, and close nothing.")
  boolean dryRun;

  @Override
  protected void execute() {
    if (dryRun) {
      Fields status = get(periodPath() + (partial ? "?partial=true" : ""));
      print(status, () -> Accounts.bySite(period, Accounts.ofPeriod(status)).print(terminal()));
      if (StatementTables.isExcluded(status)) {
        note(StatementTables.exclusion(period));
      } else {
        String values =
            StatementTables.values(status.object("unbilledValues"), status.object("definition"));
        if (status.number("unbilled") > 0 && !values.isEmpty()) {
          note("the next statement bills " + values);
        }
        if (status.has("omission")) {
          warn(
              status.text("omission")
                  + (partial ? "" : " To accept a partial result, add --partial"));
        }
        showWarnings(status);
      }
    } else {
      closeAndShow();
    }
  }

  private void closeAndShow() {
    Optional<Fields> before = status();
    before.ifPresent(this::showWarnings);
    Closed closed;
    try {
      closed = close();
    } catch (RuntimeException e) {
      before.ifPresent(this::showAccount);
      throw e;
    }
    try {
      status().ifPresent(this::showAccount);
    } catch (CommandException e) {
      // The period is closed, so a view that has fallen behind since must not fail the command.
      warn("the account cannot be shown: " + CommandException.reason(e));
    }
    Fields known = before.orElseGet(Fields::of);
    Fields statement = closed.statement();
    String values = StatementTables.values(statement.object("values"), known.object("definition"));
    print(
        statement,
        (closed.created() ? "Closed as " : "Nothing is new since ")
            + StatementTables.title(statement)
            + (values.isEmpty() ? "" : "; " + values));
    for (Fields supplement : statement.objects("supplements")) {
      note(
          "it comes with %s; %s"
              .formatted(
                  StatementTables.title(supplement),
                  StatementTables.values(supplement.object("values"), Fields.of())));
    }
    List<String> shown = known.texts("warnings");
    statement.texts("warnings").stream().filter(one -> !shown.contains(one)).forEach(this::warn);
  }

  /** Empty if the period has no account to show. */
  private Optional<Fields> status() {
    try {
      return Optional.of(get(periodPath())).filter(one -> !StatementTables.isExcluded(one));
    } catch (ApiException e) {
      // The closing decides whether the command fails, and gives its own reason.
      warn("the account cannot be shown: " + CommandException.reason(e));
      return Optional.empty();
    }
  }

  private void showAccount(Fields status) {
    Accounts.bySite(period, Accounts.ofPeriod(status)).report(terminal());
  }

  private void showWarnings(Fields status) {
    if (status.number("credits") > 0) {
      note(
          "the next statement credits %s that a correction has voided or replaced"
              .formatted(Units.entries(status.number("credits"))));
    }
    status.texts("warnings").forEach(this::warn);
  }

  private Closed close() {
    // The node responds with 202 while it closes the period, so the same request polls. After such
    // a wait the statement is new, although the last response may be a 200 and not a 201.
    Backoff backoff = new Backoff(limit);
    Api.Reply reply = post();
    boolean waited = reply.status() == 202;
    if (waited && !limit.isZero()) {
      terminal().error("waiting: the node is closing " + period);
    }
    while (reply.status() == 202) {
      if (!backoff.pause(Duration.ZERO)) {
        throw new CommandException(
            Exit.NOT_READY,
            "the node is still closing %s, and goes on; see parley periods %s"
                .formatted(period, name));
      }
      reply = post();
    }
    return new Closed(reply.body(), reply.status() == 201 || waited);
  }

  private Api.Reply post() {
    String path =
        new Query().flag("force", force).flag("partial", partial).at(periodPath() + "/statements");
    try {
      return filling().await(() -> api().send(api().post(path)));
    } catch (ApiException e) {
      if (e.is("period-waiting")) {
        throw new CommandException(
            Exit.NOT_READY,
            "%s waits for %s to report. %s, or add --force and get their entries in a supplement"
                .formatted(
                    period,
                    StatementTables.nodes(e.problem),
                    e.problem.texts("missing").stream().anyMatch(one -> one.startsWith("site:"))
                        ? "See why with parley sites"
                        : "Start or remove them"),
            e);
      }
      if (e.is("period-open")) {
        throw new CommandException(Exit.REFUSED, e.getMessage() + " (see --force)", e);
      }
      throw e;
    }
  }
}
