package io.parley.cli.site;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Gives a site a new token. */
@Command(
    name = "token",
    description = {
      "Replaces a site's token, to replace its machine or to end a revocation.",
      "The site loses its access until it has the new token. " + TokenCommand.HELP + "%n"
    })
final class ReplaceToken extends TokenCommand {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask before an enrolled site loses its access.")
  boolean yes;

  @Override
  protected Exit run() {
    if (!yes) {
      confirm();
    }
    // A retry must make another token, because the node cannot repeat the first. So it has no key.
    HttpRequest.Builder request = api().post(path() + "/token");
    issue(
        () -> api().retrying(() -> api().send(request)).body(),
        "Replaced the token of the site " + name);
    return Exit.OK;
  }

  /** Whoever only wants to see the token would cut off a working site. */
  private void confirm() {
    String state = api().get(path()).text("state");
    if (Set.of("invited", "revoked").contains(state)) {
      return;
    }
    String effect =
        "site %s is %s, and loses its access until it has the new token".formatted(name, state);
    if (!terminal().confirm("The " + effect + ". Continue?")) {
      throw new CommandException(
          Exit.REFUSED, "nothing was changed; the " + effect + ". To continue, add --yes");
    }
  }
}
