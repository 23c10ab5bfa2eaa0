package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import java.util.List;

/** Prints all users. */
abstract class UserList extends NodeCommand {
  @Override
  protected Exit run() {
    Fields users = api().list("/users", "");
    print(users, () -> table(users.objects("items")).print(terminal()));
    return Exit.OK;
  }

  static Table table(List<Fields> users) {
    Table table = new Table("USER", "SCOPE", "ROLES", "RIGHTS");
    for (Fields user : users) {
      table.row(
          user.text("name") + (user.flag("needsPassword") ? " (no password)" : ""),
          user.text("scope"),
          AccessText.roles(user),
          AccessText.rights(user));
    }
    return table;
  }
}
