package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Closes a period, and waits for its statement. */
@Command(
    name = "close",
    description = {
      "Closes a period into a statement, or its late entries and credits into a supplement.",
      "It first shows the period's account on standard error.%n"
    })
public final class CloseCommand extends OnePeriod {
  @Option(
      names = "--force",
      description =
          "Close it although it has not ended or nodes or sites are missing. The rest goes into a supplement.")
  boolean force;

  @Option(names = "--dry-run", description = "Only show the period's account, and close nothing.")
  boolean dryRun;

  @Override
  void execute() {
    if (dryRun) {
      Fields status = get(periodPath());
      print(status, () -> Accounts.bySite(period, Accounts.ofPeriod(status)).print(terminal()));
      if (StatementTables.isExcluded(status)) {
        terminal().error("note: " + StatementTables.exclusion(period));
      } else {
        warn(status);
      }
    } else {
      preview();
      close();
    }
  }

  private void preview() {
    Fields status;
    try {
      status = get(periodPath());
    } catch (ApiException e) {
      // The closing decides whether the command fails, and gives its own reason.
      terminal().error("warning: the account cannot be shown: " + CommandException.reason(e));
      return;
    }
    if (!StatementTables.isExcluded(status)) {
      Accounts.bySite(period, Accounts.ofPeriod(status)).report(terminal());
      warn(status);
    }
  }

  private void warn(Fields status) {
    if (status.number("credits") > 0) {
      terminal()
          .error(
              "note: the next statement credits %s that a correction has voided or replaced"
                  .formatted(Units.entries(status.number("credits"))));
    }
    Accounts.warnings(name, status, status.has("account") ? rejectedInTotals(status) : 0)
        .forEach(terminal()::error);
  }

  /** Only the totals count the entries without a readable time. Those of one hour cost least. */
  private long rejectedInTotals(Fields status) {
    Query query = new Query();
    query.add("from", status.text("start"));
    query.add("to", status.text("end"));
    try {
      return get(path() + "/totals?window=hour&limit=1&" + query)
          .object("omitted")
          .number("rejected");
    } catch (ApiException e) {
      terminal()
          .error(
              "warning: the entries without a readable time cannot be counted: "
                  + CommandException.reason(e));
      return 0;
    }
  }

  private void close() {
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
    Fields statement = reply.body();
    print(
        statement,
        (reply.status() == 201 || waited ? "Closed as " : "Nothing is new since ")
            + StatementTables.title(statement));
    StatementTables.warnings(statement).forEach(terminal()::error);
  }

  private Api.Reply post() {
    String path = periodPath() + "/statements" + (force ? "?force=true" : "");
    try {
      return filling().await(() -> api().send(api().request(path).POST(BodyPublishers.noBody())));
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
