package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the periods of a view. */
@Command(name = "periods", description = "Lists a view's periods with their statements.")
public final class PeriodsCommand extends PeriodicView {
  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only open, waiting, closed or excluded ones.")
  @Nullable String state;

  @Option(
      names = "--account",
      description = "Print what has become of each period's entries instead.")
  boolean account;

  @Override
  protected void execute() {
    Query query = new Query();
    query.add("state", state);
    Fields periods = Pages.all(this::get, path() + "/periods", query, 1000);
    print(periods, () -> printTables(periods.objects("items")));
  }

  private void printTables(List<Fields> periods) {
    if (account) {
      Accounts.byPeriod(periods).print(terminal());
      return;
    }
    StatementTables.periods(periods).print(terminal());
    List<Fields> uneven =
        periods.stream()
            .filter(one -> !StatementTables.isExcluded(one))
            .filter(Accounts::leavesOut)
            .toList();
    if (!uneven.isEmpty()) {
      note("these periods have, or may have, entries that are not billable:");
      Accounts.byPeriod(uneven).report(terminal());
    }
  }
}
