package io.parley.cli.sink;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;

/** Prints all sinks. */
abstract class SinkList extends PlainCommand {
  @Override
  protected final void execute() {
    Fields sinks = api().get("/sinks");
    print(sinks, () -> SinkTables.list(sinks).print(terminal()));
  }
}
