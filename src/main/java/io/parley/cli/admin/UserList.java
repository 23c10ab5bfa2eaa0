package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import java.util.List;
import java.util.stream.Collectors;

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
          String.join(",", user.texts("roles")).replace(AccessOptions.ROLE_PREFIX, ""),
          user.has("rights") ? rights(user.object("rights")) : "unrestricted");
    }
    return table;
  }

  private static String rights(Fields rights) {
    return rights.json().keySet().stream()
        .filter(list -> !rights.texts(list).isEmpty())
        .map(
            list ->
                list
                    + "="
                    + rights.texts(list).stream()
                        .map(item -> item.isEmpty() ? "*" : item)
                        .collect(Collectors.joining(",")))
        .collect(Collectors.joining(" "));
  }
}
