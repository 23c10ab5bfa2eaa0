package io.parley.cli.collection;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;

/** Prints the names of sets or maps. */
abstract class CollectionList extends NodeCommand {
  private final Kind kind;

  CollectionList(Kind kind) {
    this.kind = kind;
  }

  String prefix() {
    return "";
  }

  @Override
  protected final Exit run() {
    Fields list = api().list(kind.path(), "&prefix=" + Api.encode(prefix()));
    Table table = new Table("NAME");
    list.objects("items").forEach(item -> table.row(item.text("name")));
    print(list, () -> table.flush(terminal()));
    return Exit.OK;
  }
}
