package io.parley.cli.group;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;

/** Prints all groups. */
abstract class GroupList extends NodeCommand {
  @Override
  protected final Exit run() {
    Fields groups = api().list("/groups", "");
    print(groups, () -> GroupTables.list(groups).print(terminal()));
    return Exit.OK;
  }
}
