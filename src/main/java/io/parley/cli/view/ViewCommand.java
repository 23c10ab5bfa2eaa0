package io.parley.cli.view;

import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;

/** A command that succeeds unless it throws. */
abstract class ViewCommand extends NodeCommand {
  abstract void execute();

  @Override
  protected final Exit run() {
    execute();
    return Exit.OK;
  }
}
