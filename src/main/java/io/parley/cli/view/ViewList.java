package io.parley.cli.view;

import io.parley.cli.remote.Fields;

/** Prints all views. */
abstract class ViewList extends ViewCommand {
  @Override
  final void execute() {
    Fields views = api().get("/views");
    print(views, () -> ViewTables.list(views).print(terminal()));
  }
}
