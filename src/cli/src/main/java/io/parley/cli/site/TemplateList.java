package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;

/** Prints all templates. */
abstract class TemplateList extends PlainCommand {
  @Override
  protected final void execute() {
    Fields templates = api().get("/site-templates");
    print(templates, () -> SiteTables.templates(templates).print(terminal()));
  }
}
