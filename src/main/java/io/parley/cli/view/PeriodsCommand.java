package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the periods of a view. */
@Command(name = "periods", description = "Lists a view's periods with their statements.")
public final class PeriodsCommand extends PeriodicView {
  @Option(
      names = "--state",
      paramLabel = "STATE",
      description = "Only open, waiting or closed ones.")
  @Nullable String state;

  @Override
  void execute() {
    Query query = new Query();
    query.add("state", state);
    Fields periods = Pages.all(this::get, path() + "/periods", query, 1000);
    print(periods, () -> StatementTables.periods(periods.objects("items")).print(terminal()));
  }
}
