package io.parley.cli.threshold;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Table;
import io.parley.cli.view.OneView;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, sets and deletes a view's thresholds, and shows a key's usage. */
@Command(
    name = "thresholds",
    description = "Warns when a key's total for a period reaches a level.",
    subcommands = {
      ThresholdsCommand.ListAll.class,
      ThresholdsCommand.Put.class,
      ThresholdsCommand.Delete.class,
      ThresholdsCommand.Usage.class
    })
public final class ThresholdsCommand {
  abstract static class OneThreshold extends OneView {
    @Parameters(index = "1", paramLabel = "NAME", description = "The threshold's name.")
    String threshold = "";

    final String ownPath() {
      return path() + "/thresholds/" + Api.segment("NAME", threshold);
    }
  }

  @Command(name = "list", description = "Lists a view's thresholds.")
  static final class ListAll extends OneView {
    @Option(names = "--key", paramLabel = "KEY", description = "Only those that apply to this key.")
    @Nullable String key;

    @Override
    protected void execute() {
      Fields all = api().list(path() + "/thresholds", key == null ? "" : "&key=" + Api.encode(key));
      Table table = new Table("NAME", "KEY", "VALUE", ">AT");
      for (Fields one : all.objects("items")) {
        table.row(
            one.text("name"),
            one.has("key") ? one.text("key") : "(each)",
            one.text("value"),
            one.text("at"));
        numberWarning(one).ifPresent(this::warn);
        if (one.has("problem")) {
          warn("%s is not checked: %s".formatted(one.text("name"), one.text("problem")));
        }
      }
      print(all, () -> table.print(terminal()));
    }
  }

  @Command(name = "set", description = "Creates or replaces a threshold. It refuses no append.")
  static final class Put extends OneThreshold {
    @Option(
        names = "--value",
        required = true,
        paramLabel = "VALUE",
        description = "A count, sum, unique or max of the view.")
    String value = "";

    @Option(names = "--at", required = true, paramLabel = "NUMBER", description = "The level.")
    String at = "";

    @Option(
        names = "--key",
        paramLabel = "KEY",
        description = "Only for this key (default: for each key).")
    @Nullable String key;

    @Override
    protected void execute() {
      Fields stored =
          api().change("PUT", ownPath(), Fields.of("value", value, "at", at).with("key", key));
      numberWarning(stored).ifPresent(this::warn);
      print(
          stored,
          "Set the threshold %s. Its notices go to the stream %s"
              .formatted(threshold, StatementStreams.ofNotices(name)));
    }
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Deletes a threshold. Its notices stay.")
  static final class Delete extends OneThreshold {
    @Override
    protected void execute() {
      api().delete(ownPath());
      print(Fields.of("name", threshold), "Deleted the threshold " + threshold);
    }
  }

  @Command(name = "usage", description = "Shows a key's totals beside its thresholds.")
  static final class Usage extends OneView {
    @Option(names = "--key", required = true, paramLabel = "KEY", description = "The key.")
    String key = "";

    @Option(
        names = "--period",
        paramLabel = "PERIOD",
        description = "Such as 2027-01 (default: the present one).")
    @Nullable String period;

    @Option(names = "--partial", description = "Accept totals that leave entries out.")
    boolean partial;

    @Override
    protected void execute() {
      String query =
          "key="
              + Api.encode(key)
              + (period == null ? "" : "&period=" + Api.encode(period))
              + (partial ? "&partial=true" : "");
      Fields usage = api().get(path() + "/usage?" + query);
      Table table = new Table("PERIOD", "NAME", "VALUE", ">TOTAL", ">AT", "CROSSED");
      for (Fields one : usage.objects("items")) {
        table.row(
            usage.text("period"),
            one.text("name"),
            one.text("value"),
            one.text("total"),
            one.text("at"),
            one.flag("crossed") ? "yes" : "no");
      }
      print(usage, () -> table.print(terminal()));
      if (usage.objects("items").stream().anyMatch(one -> one.flag("partial"))) {
        warn("these totals are partial");
      }
    }
  }

  private static Optional<String> numberWarning(Fields threshold) {
    return Optional.of(threshold)
        .filter(one -> one.has("numberReadAs"))
        .map(
            one ->
                "%s matches only the string \"%s\". The view reads such a number as %s"
                    .formatted(one.text("name"), one.text("key"), one.text("numberReadAs")));
  }
}
