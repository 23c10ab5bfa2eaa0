package io.parley.cli.view;

import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;

/** A command that needs a node with views. */
abstract class ViewCommand extends NodeCommand {
  abstract void execute();

  /** What an older node lacks if it does not know the command's paths. */
  String feature() {
    return "views";
  }

  @Override
  protected final Exit run() {
    try {
      execute();
      return Exit.OK;
    } catch (ApiException e) {
      if (e.is("no-such-path")) {
        throw new CommandException(
            Exit.REFUSED,
            "this node's release has no %s; upgrade it, or choose another node with --url"
                .formatted(feature()),
            e);
      }
      throw e;
    }
  }
}
