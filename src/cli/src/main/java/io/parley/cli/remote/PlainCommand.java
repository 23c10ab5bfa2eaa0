package io.parley.cli.remote;

import io.parley.cli.support.Exit;

/** A command that succeeds unless it throws. */
public abstract class PlainCommand extends NodeCommand {
  protected abstract void execute();

  @Override
  protected final Exit run() {
    execute();
    return Exit.OK;
  }
}
