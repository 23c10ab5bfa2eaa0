package io.parley.cli.counter;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands for the rules by which idle counters expire. */
final class ExpiryCommands {
  private static final String PATH = "/counter-expiries";

  private ExpiryCommands() {}

  private static String idle(Fields rule) {
    return Units.duration(rule.text("idle"));
  }

  abstract static class OneRule extends NodeCommand {
    @Parameters(index = "0", paramLabel = "PREFIX", description = "A prefix, such as rate/.")
    String prefix = "";

    @Mixin ReplicationOptions replication = new ReplicationOptions();
    @Mixin ConfirmOption confirm = new ConfirmOption();

    final String path() {
      requireDecoded("the prefix", prefix);
      return PATH + "/" + Api.anyName("PREFIX", prefix);
    }
  }

  @Command(
      name = "expire",
      description = {
        "Resets each counter under a prefix once no node has changed it for a time.",
        "It asks first if some are idle already. Where prefixes overlap, the longest applies.%n"
      })
  static final class Expire extends OneRule {
    @Parameters(index = "1", paramLabel = "IDLE", description = "The time, such as 10m or 30d.")
    String idle = "";

    @Override
    protected Exit run() {
      Api.Reply reply =
          confirm.send(
              terminal(),
              path(),
              to -> replication.send(api(), "PUT", to, Fields.of("idle", idle)));
      print(
          reply.body(),
          "Counters under %s now expire when they are idle for %s"
              .formatted(prefix, idle(reply.body())));
      return replication.requireConfirmed(reply);
    }
  }

  @Command(name = "keep", description = "Removes the expiry that was set for a prefix.")
  static final class Keep extends OneRule {
    @Override
    protected Exit run() {
      Api.Reply reply =
          confirm.send(
              terminal(), path(), to -> replication.send(api(), api().request(to).DELETE()));
      print(Fields.of("prefix", prefix), "Removed the expiry of the prefix " + prefix);
      return replication.requireConfirmed(reply);
    }
  }

  @Command(name = "expiries", description = "Lists the prefixes whose idle counters expire.")
  static final class Expiries extends NodeCommand {
    @Override
    protected Exit run() {
      Fields rules = api().get(PATH);
      Table table = new Table("PREFIX", "IDLE");
      rules.objects("items").forEach(rule -> table.row(rule.text("prefix"), idle(rule)));
      print(rules, () -> table.flush(terminal()));
      return Exit.OK;
    }
  }
}
