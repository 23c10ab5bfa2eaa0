package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;
import io.parley.cli.support.CommandException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Prints all sites, or those in some states. */
abstract class SiteList extends PlainCommand {
  private static final String STATES =
      "invited, connected, failing, forked, paused, offline, revoked";

  @Option(
      names = "--state",
      paramLabel = "STATE",
      split = ",",
      description = "List only the sites in these states: " + STATES + ".")
  List<String> states = new ArrayList<>();

  @Override
  protected final void execute() {
    for (String state : states) {
      // A misspelt state would match nothing, which looks like good news.
      if (!List.of(STATES.split(", ", -1)).contains(state)) {
        throw CommandException.usage(
            "--state: got \"%s\", want one of %s".formatted(state, STATES));
      }
    }
    Fields sites = api().get("/sites");
    if (sites.objects("items").isEmpty()) {
      LinkCommand.find(api()).ifPresent(this::noteOwnLink);
    }
    if (!states.isEmpty()) {
      sites.keepItems(site -> states.contains(site.text("state")));
    }
    print(sites, () -> SiteTables.list(sites).print(terminal()));
  }

  private void noteOwnLink(Fields link) {
    note(
        "this node is itself a site, and its headquarters at %s lists the sites; see parley link"
            .formatted(link.text("url")));
  }
}
