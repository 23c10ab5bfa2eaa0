package io.parley.cli.sink;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;

/** Prints all sinks. */
abstract class SinkList extends NodeCommand {
  @Override
  protected final Exit run() {
    Fields sinks = api().get("/sinks");
    print(sinks, () -> SinkTables.list(sinks).print(terminal()));
    return Exit.OK;
  }
}
