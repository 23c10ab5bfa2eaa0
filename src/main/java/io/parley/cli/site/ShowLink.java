package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;

/** Prints the state of a site's link. */
abstract class ShowLink extends NodeCommand {
  @Override
  protected final Exit run() {
    Fields link = api().get("/link");
    print(link, () -> SiteTables.link(link).print(terminal()));
    return Exit.OK;
  }
}
