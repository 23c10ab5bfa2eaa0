package io.parley.cli.counter;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists counters, and reads, changes or resets one. */
@Command(
    name = "counters",
    description = "Lists, reads and changes counters, whose changes at all nodes add up.",
    subcommands = {
      CountersCommand.CounterList.class,
      CountersCommand.Get.class,
      CountersCommand.Add.class,
      CountersCommand.Reset.class,
      ExpiryCommands.Expire.class,
      ExpiryCommands.Keep.class,
      ExpiryCommands.Expiries.class
    })
public final class CountersCommand extends NodeCommand {
  @Override
  protected Exit run() {
    return runAs(new CounterList());
  }

  @Command(name = "list", description = "Lists counters with their values (the default).")
  static final class CounterList extends NodeCommand {
    @Parameters(arity = "0..1", paramLabel = "PREFIX", description = "Only names with this prefix.")
    String prefix = "";

    @Override
    protected Exit run() {
      Fields counters = api().list("/counters", "&prefix=" + Api.encode(prefix));
      Table table = new Table("NAME", ">VALUE");
      counters.objects("items").forEach(one -> table.row(one.text("name"), one.text("value")));
      print(counters, () -> table.flush(terminal()));
      return Exit.OK;
    }
  }

  abstract static class OneCounter extends NodeCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The counter, such as visits.")
    String name = "";

    final String path() {
      requireDecoded("the name", name);
      return "/counters/" + Api.anyName("NAME", name);
    }
  }

  @Command(name = "get", description = "Prints a counter's value. --json adds each node's share.")
  static final class Get extends OneCounter {
    @Override
    protected Exit run() {
      Fields counter = api().get(path());
      print(counter, counter.text("value"));
      terminal().requireOutput();
      return Exit.OK;
    }
  }

  @Command(name = "add", description = "Adds an amount, which may be negative, to a counter.")
  static final class Add extends OneCounter {
    @Parameters(index = "1", arity = "0..1", paramLabel = "AMOUNT", description = "Default: 1.")
    long amount = 1;

    @Option(
        names = "--at-least",
        paramLabel = "FLOOR",
        description = "Subtract only if this node's value stays at or above FLOOR.")
    @Nullable Long floor;

    @Mixin ReplicationOptions replication = new ReplicationOptions();

    @Override
    protected Exit run() {
      if (amount == 0 || amount == Long.MIN_VALUE) {
        throw CommandException.usage("AMOUNT: want 1 to 2^63 - 1, with or without a minus");
      }
      if (floor != null && amount > 0) {
        throw CommandException.usage("--at-least limits a subtraction, so give a negative AMOUNT");
      }
      Fields body = Fields.of("by", Math.abs(amount));
      if (floor != null) {
        body.json().addProperty("atLeast", floor);
      }
      String path = path() + (amount < 0 ? "/decrements" : "/increments");
      Api.Reply reply = replication.send(api(), "POST", path, body);
      // A user who may only write the counter gets no value.
      String now = reply.body().has("value") ? ", which is now " + reply.body().text("value") : "";
      print(reply.body(), "Added " + amount + " to the counter " + name + now);
      return replication.requireConfirmed(reply);
    }
  }

  @Command(name = "reset", aliases = "delete", description = "Removes all changes seen here.")
  static final class Reset extends OneCounter {
    @Mixin ReplicationOptions replication = new ReplicationOptions();

    @Override
    protected Exit run() {
      Api.Reply reply = replication.send(api(), api().request(path()).DELETE());
      print(Fields.of("name", name), "Reset the counter " + name);
      return replication.requireConfirmed(reply);
    }
  }
}
