package io.parley.cli.view;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;

/** Prints all views. */
abstract class ViewList extends PlainCommand {
  @Override
  protected final void execute() {
    Fields views = api().get("/views");
    print(views, () -> ViewTables.list(views).print(terminal()));
  }
}
