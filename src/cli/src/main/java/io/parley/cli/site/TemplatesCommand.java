package io.parley.cli.site;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;
import io.parley.cli.remote.StoredDefinitions;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the templates of sites, and shows or changes one. */
@Command(
    name = "templates",
    description = "Lists and manages templates, which give many sites the same rules.",
    subcommands = {
      TemplatesCommand.ListAll.class,
      TemplatesCommand.Show.class,
      TemplatesCommand.Define.class,
      TemplatesCommand.Delete.class
    })
final class TemplatesCommand extends TemplateList {
  @Command(name = "list", description = "Lists templates (the default).")
  static final class ListAll extends TemplateList {}

  abstract static class OneTemplate extends PlainCommand {
    @Parameters(index = "0", paramLabel = "TEMPLATE", description = "The template's name.")
    String name = "";

    final String path() {
      return "/site-templates/" + Api.segment("TEMPLATE", name);
    }
  }

  @Command(name = "show", description = "Prints a template's definition, as define reads it.")
  static final class Show extends OneTemplate {
    @Override
    protected void execute() {
      Fields definition = StoredDefinitions.of(api().get(path()));
      print(definition, () -> StoredDefinitions.print(definition, terminal()));
    }
  }

  @Command(
      name = "define",
      description = {
        "Creates a template from options or from JSON, or replaces the rules of all its sites. Example:",
        "  parley sites templates define shop --up 'sales.{site}' --down catalog%n"
      })
  static final class Define extends OneTemplate {
    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "FILE",
        description = "The definition in JSON, in place of the options (default: standard input).")
    @Nullable Path file;

    @Mixin RuleOptions rules = new RuleOptions();
    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected void execute() {
      String path = path();
      String json = rules.definition(file, terminal());
      Optional<Fields> before = api().find(path);
      Fields template =
          confirm.send(terminal(), path, to -> StoredDefinitions.put(api(), to, json));
      print(template, StoredDefinitions.outcome("template " + name, before, template));
    }
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Deletes a template that no site uses.")
  static final class Delete extends OneTemplate {
    @Override
    protected void execute() {
      api().delete(path());
      print(Fields.of("name", name), "Deleted the template " + name);
    }
  }
}
