package io.parley.cli.site;

import io.parley.cli.remote.ConfirmOption;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Gives a site a new token. */
@Command(
    name = "token",
    description = {
      "Replaces a site's token, to replace its machine or to end a revocation.",
      "The site loses its access until it has the new token. " + TokenCommand.HELP + "%n"
    })
final class ReplaceToken extends TokenCommand {
  @Mixin ConfirmOption confirm = new ConfirmOption();

  @Override
  protected void execute() {
    if (!confirm.given()) {
      ask();
    }
    // The request has no idempotency key. The node cannot repeat a token, so a retry must make
    // another.
    issue(
        () -> api().call(api().post(path() + "/token")), "Replaced the token of the site " + name);
  }

  /**
   * Asks before a working site loses its access, because the user may only want to see the token.
   * An invited or revoked site has no access to lose.
   */
  private void ask() {
    String state = api().get(path()).text("state");
    if (Set.of("invited", "revoked").contains(state)) {
      return;
    }
    ConfirmOption.ask(
        terminal(),
        "The site %s is %s, and loses its access until it has the new token."
            .formatted(name, state));
  }
}
