package io.parley.cli.checkpoint;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import io.parley.cli.support.ProgressBar;
import java.net.http.HttpRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A command that fetches one node's state in a checkpoint, or its proof. */
abstract class OneState extends OneCheckpoint {
  @Parameters(index = "1", paramLabel = "NODE", description = "The node whose state it is.")
  String node = "";

  final String statePath() {
    return path() + "/nodes/" + Api.segment("NODE", node);
  }

  @Command(name = "state", description = "Saves a node's state in the file that -o names.")
  static final class Save extends OneState {
    @Mixin OutputOptions output = new OutputOptions();

    @Override
    protected Exit run() {
      OutputFile file = output.file().orElseThrow(() -> CommandException.usage("give -o FILE"));
      HttpRequest.Builder get = api().request(statePath() + "/state");
      try (ProgressBar bar = progress(id, ProgressBar.UNKNOWN)) {
        file.save(part -> api().retrying(() -> file.write(part, bar, to -> api().stream(get, to))));
      }
      print(Fields.of("id", id, "node", node), "Saved the state of " + node + " in " + output.path);
      return Exit.OK;
    }
  }

  @Command(name = "proof", description = "Prints the proof of a state, for parley verify.")
  static final class Proof extends OneState {

    @Override
    protected Exit run() {
      terminal().json(api().get(statePath() + "/proofs/0").toString());
      terminal().requireOutput();
      return Exit.OK;
    }
  }
}
