package io.parley.cli.gossip;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows and changes the gossip of one node. */
@Command(
    name = "gossip",
    description = "Shows and changes a node's gossip, or simulates a network split.",
    subcommands = {
      GossipCommand.Change.class,
      GossipCommand.Round.class,
      GossipCommand.Split.class,
      GossipCommand.Heal.class
    })
public final class GossipCommand extends NodeCommand {
  @Override
  protected Exit run() {
    Fields gossip = api().get("/gossip");
    print(gossip, () -> facts(gossip).print(terminal()));
    return Exit.OK;
  }

  private static Table facts(Fields gossip) {
    Table facts = new Table();
    facts.row("state", gossip.flag("paused") ? "paused" : "running");
    facts.row("interval", Units.duration(gossip.text("interval")));
    facts.row("fanout", gossip.text("fanout"));
    facts.row("stale after", gossip.text("staleRounds") + " rounds");
    facts.row("split from", String.join(", ", gossip.texts("splitFrom")));
    Fields counts = gossip.object("statistics");
    facts.row("rounds", Units.number(counts.number("rounds")));
    facts.row("messages sent", Units.number(counts.number("messagesSent")));
    facts.row("messages received", Units.number(counts.number("messagesReceived")));
    for (String fate : List.of("refused", "dropped")) {
      Fields reasons = counts.object(fate);
      reasons.json().keySet().stream()
          .filter(reason -> reasons.number(reason) > 0)
          .forEach(reason -> facts.row(fate, reasons.text(reason) + " (" + reason + ")"));
    }
    return facts;
  }

  @Command(name = "set", description = "Changes this node's settings, also beyond a restart.")
  static final class Change extends NodeCommand {
    @Option(names = "--interval", paramLabel = "TIME", description = "The time between rounds.")
    @Nullable String interval;

    @Option(names = "--fanout", paramLabel = "N", description = "The peers that a round talks to.")
    @Nullable Integer fanout;

    @Option(
        names = "--stale-rounds",
        paramLabel = "N",
        description = "How long a peer may be silent.")
    @Nullable Integer staleRounds;

    @Option(names = "--paused", negatable = true, description = "Stop or resume rounds and pushes.")
    @Nullable Boolean paused;

    @Override
    protected Exit run() {
      Fields change = Fields.of().with("interval", interval).with("fanout", fanout);
      if (change.with("staleRounds", staleRounds).with("paused", paused).json().isEmpty()) {
        throw CommandException.usage("give --interval, --fanout, --stale-rounds or --[no-]paused");
      }
      Fields gossip = api().change("PATCH", "/gossip", change);
      print(gossip, () -> facts(gossip).print(terminal()));
      return Exit.OK;
    }
  }

  @Command(name = "round", description = "Starts a round now, even if gossip is paused.")
  static final class Round extends NodeCommand {
    @Override
    protected Exit run() {
      print(api().change("POST", "/gossip/rounds", Fields.of()), "Started a round");
      return Exit.OK;
    }
  }

  @Command(name = "split", description = "Ignores some nodes for ten minutes, or until a restart.")
  static final class Split extends NodeCommand {
    @Parameters(arity = "1..*", paramLabel = "NODE", description = "The nodes of the other side.")
    List<String> nodes = new ArrayList<>();

    @Override
    protected Exit run() {
      Fields gossip = api().change("PATCH", "/gossip", Fields.of("splitFrom", nodes));
      print(gossip, "Split from " + String.join(", ", gossip.texts("splitFrom")));
      return Exit.OK;
    }
  }

  @Command(name = "heal", description = "Ends the split at this node.")
  static final class Heal extends NodeCommand {
    @Override
    protected Exit run() {
      print(api().change("PATCH", "/gossip", Fields.of("splitFrom", List.of())), "Ended the split");
      return Exit.OK;
    }
  }
}
