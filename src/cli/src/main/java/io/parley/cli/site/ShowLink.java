package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;

/** Prints the state of a site's link. */
abstract class ShowLink extends PlainCommand {
  @Override
  protected final void execute() {
    Fields link = api().get("/link");
    print(link, () -> SiteTables.link(link).print(terminal()));
  }
}
