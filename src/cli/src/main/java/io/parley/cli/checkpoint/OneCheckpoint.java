package io.parley.cli.checkpoint;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command about one checkpoint. */
abstract class OneCheckpoint extends NodeCommand {
  @Parameters(
      index = "0",
      paramLabel = "ID",
      description = "Its id, or latest for the last complete one.")
  String id = "";

  @Option(
      names = "--series",
      paramLabel = "NAME",
      description = "With latest: that of this series.")
  @Nullable String series;

  /**
   * Returns the checkpoint's path. The API knows {@code latest} on only one route, so the first
   * call replaces {@link #id} by the real one, and all later calls mean the same checkpoint.
   */
  final String path() {
    // /checkpoints/policy is another resource, on which the command must not act.
    if (id.equals("policy")) {
      throw CommandException.usage("no checkpoint has this id; see parley checkpoints policy");
    }
    if (id.equals("latest")) {
      id = api().get("/checkpoints/latest" + CheckpointsCommand.inSeries("?", series)).text("id");
      series = null;
    } else if (series != null) {
      throw CommandException.usage("--series goes only with latest, because an id needs none");
    }
    return "/checkpoints/" + Api.segment("ID", id);
  }

  @Command(name = "show", description = "Shows a checkpoint's status, combined root and states.")
  static final class Show extends OneCheckpoint {
    @Override
    protected Exit run() {
      Fields checkpoint = api().get(path());
      Table facts = new Table();
      facts.row("checkpoint", id + ", " + checkpoint.text("status"));
      if (checkpoint.has("series")) {
        facts.row("series", checkpoint.text("series"));
      }
      facts.row("opened", Units.time(checkpoint.text("opened")));
      facts.row("deadline", Units.time(checkpoint.text("deadline")));
      facts.row("root", checkpoint.text("combinedRoot"));
      for (String node : checkpoint.texts("expectedNodes")) {
        Fields state = checkpoint.object("nodes").object(node);
        String size = Units.bytes(state.number("size"));
        String submitted = size + " at logical time " + state.text("logicalTime");
        facts.row("state of " + node, state.has("root") ? submitted : "missing");
      }
      checkpoint.texts("conflicts").forEach(conflict -> facts.row("conflict", conflict));
      print(checkpoint, () -> facts.print(terminal()));
      return Exit.OK;
    }
  }

  @Command(name = "verify", description = "Has the node hash the submitted states again.")
  static final class Verify extends OneCheckpoint {
    @Override
    protected Exit run() {
      String path = path() + "/verification";
      Duration work = Duration.ofMinutes(10);
      Fields report = api().retrying(() -> api().send(api().post(path), work)).body();
      if (report.number("chunks") == 0 && api().get(path()).object("nodes").json().isEmpty()) {
        print(report, "The checkpoint " + id + " has no states to verify");
        return Exit.FAILED;
      }
      String verdict = report.flag("valid") ? "match" : "do not match";
      print(report, "The submitted states of %s %s their roots".formatted(id, verdict));
      report.texts("mismatches").forEach(terminal()::error);
      return report.flag("valid") ? Exit.OK : Exit.FAILED;
    }
  }

  @Command(name = "delete", description = "Aborts an open checkpoint, or removes a finished one.")
  static final class Delete extends OneCheckpoint {
    @Mixin ReplicationOptions replication = new ReplicationOptions();

    @Override
    protected Exit run() {
      Api.Reply reply = replication.send(api(), api().request(path()).DELETE());
      print(reply.body(), "The checkpoint " + id + " is " + reply.body().text("ended"));
      return replication.requireConfirmed(reply);
    }
  }
}
