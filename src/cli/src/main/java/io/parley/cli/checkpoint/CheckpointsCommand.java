package io.parley.cli.checkpoint;

import com.google.gson.JsonNull;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and opens checkpoints, and sets their policy. */
@Command(
    name = "checkpoints",
    description = "Lists, takes and verifies checkpoints: the nodes' states under one Merkle root.",
    subcommands = {
      CheckpointsCommand.CheckpointList.class,
      OneCheckpoint.Show.class,
      CheckpointsCommand.Open.class,
      ValuesCommand.Values.class,
      ValuesCommand.Diff.class,
      RevertCommand.class,
      OneState.Save.class,
      OneState.Proof.class,
      OneCheckpoint.Verify.class,
      OneCheckpoint.Delete.class,
      CheckpointsCommand.Policy.class
    })
public final class CheckpointsCommand extends NodeCommand {
  @Override
  protected Exit run() {
    return runAs(new CheckpointList());
  }

  /** The query parameter after this separator; nothing without a series. */
  static String inSeries(String separator, @Nullable String series) {
    return series == null ? "" : separator + "series=" + Api.encode(series);
  }

  @Command(name = "list", description = "Lists checkpoints, the newest first (the default).")
  static final class CheckpointList extends NodeCommand {
    @Option(names = "--series", paramLabel = "NAME", description = "List those of this series.")
    @Nullable String series;

    @Option(names = "--all", description = "List those of every series too.")
    boolean all;

    @Override
    protected Exit run() {
      if (all && series != null) {
        throw CommandException.usage("give either --series or --all");
      }
      Fields checkpoints = api().list("/checkpoints", inSeries("&", all ? "*" : series));
      Table table =
          all
              ? new Table("ID", "SERIES", "STATUS", "OPENED", "MISSING")
              : new Table("ID", "STATUS", "OPENED", "MISSING");
      for (Fields one : checkpoints.objects("items")) {
        String missing = String.join(",", one.texts("missingNodes"));
        String opened = Units.time(one.text("opened"));
        if (all) {
          table.row(one.text("id"), one.text("series"), one.text("status"), opened, missing);
        } else {
          table.row(one.text("id"), one.text("status"), opened, missing);
        }
      }
      print(checkpoints, () -> table.print(terminal()));
      return Exit.OK;
    }
  }

  @Command(name = "open", description = "Opens a checkpoint of snapshots of the nodes' replicas.")
  static final class Open extends NodeCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "Its id (default: a new one).")
    @Nullable String id;

    @Option(names = "--expect", split = ",", paramLabel = "NODE", description = "Only these nodes.")
    @Nullable List<String> expected;

    @Option(
        names = "--series",
        paramLabel = "NAME",
        description =
            "Open it in this series, for the states of the participants that --expect names.")
    @Nullable String series;

    @Option(names = "--within", paramLabel = "TIME", description = "How long it accepts states.")
    @Nullable String within;

    @Option(names = "--wait", description = "Wait until it is complete, and fail if it cannot be.")
    boolean waits;

    @Mixin ReplicationOptions replication = new ReplicationOptions();

    @Override
    protected Exit run() {
      Fields opening =
          Fields.of().with("id", id).with("expectedNodes", expected).with("timeout", within);
      Api.Reply reply =
          replication.send(api(), "POST", "/checkpoints", opening.with("series", series));
      boolean existed = reply.status() == 200;
      Fields now = reply.body();
      Backoff backoff = new Backoff(Backoff.forever());
      while (waits && now.text("status").equals("collecting") && backoff.pause(Duration.ZERO)) {
        now = api().get("/checkpoints/" + Api.encode(now.text("id")));
      }
      String missing = String.join(", ", now.texts("missingNodes"));
      String status = now.text("status") + (missing.isEmpty() ? "" : ", and lacks " + missing);
      String verb =
          existed
              ? " existed already, since %s. It is ".formatted(Units.time(now.text("opened")))
              : " is ";
      print(now.with("existed", existed), "The checkpoint " + now.text("id") + verb + status);
      boolean usable = List.of("collecting", "complete").contains(now.text("status"));
      return usable ? replication.requireConfirmed(reply) : Exit.REFUSED;
    }
  }

  @Command(name = "policy", description = "Shows or changes the cluster's policy for checkpoints.")
  static final class Policy extends NodeCommand {
    @Option(
        names = "--interval",
        paramLabel = "TIME",
        description = "Open one so often (0s: never).")
    @Nullable String interval;

    @Option(names = "--within", paramLabel = "TIME", description = "How long each accepts states.")
    @Nullable String within;

    @Option(names = "--retain", paramLabel = "N", description = "Keep this many complete ones.")
    @Nullable Integer retain;

    @Option(names = "--series", paramLabel = "NAME", description = "The policy of this series.")
    @Nullable String series;

    @Option(names = "--reset", description = "Let the series follow the cluster's policy again.")
    boolean reset;

    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected Exit run() {
      String path = "/checkpoints/policy" + inSeries("?", series);
      Fields set =
          Fields.of().with("interval", interval).with("timeout", within).with("retain", retain);
      if (reset) {
        if (series == null || !set.json().isEmpty()) {
          throw CommandException.usage("--reset needs --series, and takes no new values");
        }
        List.of("timeout", "retain").forEach(field -> set.json().add(field, JsonNull.INSTANCE));
      }
      Fields policy =
          set.json().isEmpty()
              ? api().get(path)
              : confirm.send(terminal(), path, to -> api().change("PATCH", to, set));
      Table facts = new Table();
      facts.row("interval", policy.has("interval") ? Units.duration(policy.text("interval")) : "");
      facts.row("within", Units.duration(policy.text("timeout")));
      facts.row("retain", policy.text("retain"));
      print(policy, () -> facts.print(terminal()));
      return Exit.OK;
    }
  }
}
