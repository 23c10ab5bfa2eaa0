package io.parley.cli.token;

import io.parley.cli.admin.AccessText;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Units;

/** Prints the tokens that the caller may revoke. */
abstract class TokenList extends NodeCommand {
  @Override
  protected Exit run() {
    Fields tokens = api().get("/tokens");
    Table table = new Table("NAME", "ID", "ISSUER", "EXPIRES", "ROLES", "RIGHTS", "PROBLEM");
    for (Fields token : tokens.objects("items")) {
      table.row(
          token.has("name") ? token.text("name") : "(links)",
          token.text("id"),
          token.text("issuer")
              + (token.has("issuerAlias") ? " (" + token.text("issuerAlias") + ")" : ""),
          Units.time(token.text("expires")),
          AccessText.roles(token),
          AccessText.rights(token),
          token.text("problem"));
    }
    print(tokens, () -> table.print(terminal()));
    return Exit.OK;
  }
}
