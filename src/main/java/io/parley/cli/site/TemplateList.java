package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;

/** Prints all templates. */
abstract class TemplateList extends NodeCommand {
  @Override
  protected final Exit run() {
    Fields templates = api().get("/site-templates");
    print(templates, () -> SiteTables.templates(templates).print(terminal()));
    return Exit.OK;
  }
}
