package io.parley.cli.site;

import static io.parley.cli.support.CommandException.refuse;

import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.StoredDefinitions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores a site's definition, and hands out the token of a new one. */
@Command(
    name = "define",
    description = {
      "Creates a site from options or from JSON, or replaces its whole definition.",
      "Only a new site gets a token. " + TokenCommand.HELP + " Examples:",
      "  parley sites define berlin --up 'sales.{site}' --registers price/",
      "  parley sites define bonn --template shop -o bonn.token",
      "  parley sites define berlin berlin.json%n"
    })
final class DefineSite extends TokenCommand {
  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "FILE",
      description = "The definition in JSON, in place of the options (default: standard input).")
  @Nullable Path file;

  @Mixin RuleOptions rules = new RuleOptions();

  @Option(
      names = "--template",
      paramLabel = "TEMPLATE",
      description = "Follow the rules of this template, in place of rules of its own.")
  @Nullable String template;

  @Mixin ConfirmOption confirm = new ConfirmOption();

  @Override
  protected void execute() {
    String path = path();
    String json = definition();
    Supplier<Fields> put =
        () -> confirm.send(terminal(), path, to -> StoredDefinitions.put(api(), to, json));
    Optional<Fields> before = api().find(path);
    if (before.isEmpty()) {
      issue(put, "Created the site " + name);
      return;
    }
    Fields site = put.get();
    if (site.has("token")) {
      // Someone deleted the site after it was read.
      issue(() -> site, "Created the site " + name);
      return;
    }
    print(site, StoredDefinitions.outcome("site " + name, before, site));
    if (output.path != null) {
      warn("no token was saved, because the site existed; see parley sites token");
    }
  }

  private String definition() {
    if (template == null) {
      return rules.definition(file, terminal());
    }
    refuse(file != null || rules.anyGiven(), "give either --template or rules, not both");
    return Fields.of("template", template).toString();
  }
}
