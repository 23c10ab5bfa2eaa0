package io.parley.cli.token;

import io.parley.cli.admin.AccessOptions;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** API tokens and customers' links. */
@Command(
    name = "tokens",
    description = "Lists, issues and revokes API tokens and customers' links.",
    subcommands = {
      TokensCommand.ListAll.class,
      TokensCommand.Create.class,
      TokensCommand.Link.class,
      TokensCommand.Revoke.class,
      TokensCommand.RevokeAll.class
    })
public final class TokensCommand extends TokenList {
  @Command(name = "list", description = "Lists API tokens (the default).")
  static final class ListAll extends TokenList {}

  @Command(
      name = "create",
      description = {
        "Issues an API token, and prints it once.",
        "It has your rights unless you name some. An omitted list then allows nothing.%n"
      })
  static final class Create extends IssueCommand {
    @Parameters(paramLabel = "NAME", description = "What the token is for, such as gateway.")
    String name = "";

    @Mixin AccessOptions access = new AccessOptions();

    @Option(
        names = "--expires-in",
        paramLabel = "DURATION",
        description = "Its lifetime (default: 90d).")
    String expiresIn = "90d";

    @Override
    protected Exit run() {
      Fields body = access.change();
      if (!body.has("roles")) {
        throw CommandException.usage(
            "give --role: monitor, auditor, reader, writer, corrector or admin");
      }
      body.json().addProperty("name", name);
      body.json().addProperty("expiresIn", expiresIn);
      // A retry could leave a second token.
      return issue(
          () ->
              api()
                  .send(api().request("POST", "/tokens", "application/json", body.toString()))
                  .body(),
          "token");
    }
  }

  @Command(
      name = "link",
      description = "Prints a link that opens the figures of one customer or site.")
  static final class Link extends IssueCommand {
    @Option(
        names = "--view",
        required = true,
        split = ",",
        paramLabel = "VIEW",
        description = "A view that it opens.")
    List<String> views = new ArrayList<>();

    @Option(
        names = "--key",
        paramLabel = "KEY",
        description = "The customer's key. Repeat it for several.")
    List<String> keys = new ArrayList<>();

    @Option(
        names = "--site",
        paramLabel = "SITE",
        description = "A site. With --key, an entry must match both.")
    List<String> sites = new ArrayList<>();

    @Option(
        names = "--expires-in",
        paramLabel = "DURATION",
        description = "Its lifetime, up to 90d (default: 1h).")
    String expiresIn = "1h";

    @Option(
        names = "--shows",
        paramLabel = "KIND",
        description =
            "totals; fields, which adds single entries; or everything, which adds all present values and fields, payloads, and formulas with any prices of other customers (default: totals).")
    @Nullable String shows;

    @Option(
        names = "--values",
        split = ",",
        paramLabel = "NAME",
        description = "The values that it shows (default: the view's first).")
    List<String> values = new ArrayList<>();

    @Option(
        names = "--fields",
        split = ",",
        paramLabel = "NAME",
        description =
            "The fields that it shows (default: none). To verify a statement, the customer needs all values and fields.")
    List<String> fields = new ArrayList<>();

    @Option(
        names = "--seller-name",
        paramLabel = "NAME",
        description = "Your name on its page (default: the setting parley.issuer-name).")
    @Nullable String sellerName;

    @Option(
        names = "--customer-name",
        paramLabel = "NAME",
        description = "The customer's name on its page. No node stores it.")
    @Nullable String customerName;

    @Override
    protected Exit run() {
      if (keys.isEmpty() && sites.isEmpty()) {
        throw CommandException.usage("give --key or --site");
      }
      Fields body =
          Fields.of(
              "views",
              views,
              "keys",
              keys,
              "sites",
              sites,
              "values",
              values,
              "fields",
              fields,
              "expiresIn",
              expiresIn);
      Stream.of("keys", "sites", "values", "fields")
          .filter(list -> body.texts(list).isEmpty())
          .forEach(body.json()::remove);
      Optional.ofNullable(shows).ifPresent(kind -> body.json().addProperty("shows", kind));
      Optional.ofNullable(sellerName)
          .ifPresent(name -> body.json().addProperty("sellerName", name));
      Optional.ofNullable(customerName)
          .ifPresent(name -> body.json().addProperty("customerName", name));
      return issue(() -> api().change("POST", "/tokens", body), "url");
    }
  }

  @Command(name = "revoke", description = "Revokes a token or link, and all that it has issued.")
  static final class Revoke extends NodeCommand {
    @Parameters(
        paramLabel = "ID",
        description = "Its id, from the list or from when it was issued.")
    String id = "";

    @Override
    protected Exit run() {
      // The audit log has the path, so no secret may get into it.
      if (!id.matches("[a-z0-9]+")) {
        throw CommandException.usage("give the id, and not the token, link or name");
      }
      api().delete("/tokens/" + id);
      print(Fields.of("id", id), "Revoked " + id);
      return Exit.OK;
    }
  }

  @Command(name = "revoke-all", description = "Revokes a person's sessions, links and API tokens.")
  static final class RevokeAll extends NodeCommand {
    @Parameters(paramLabel = "ISSUER", description = "As in the list, such as ann or sso:ann.")
    String issuer = "";

    @Override
    protected Exit run() {
      Fields result = api().delete("/tokens?issuer=" + Api.encode(issuer));
      String revoked = result.text("revoked");
      print(
          result,
          revoked.equals("0")
              ? "Found no token or link of %s. Check the spelling. Sessions are not listed, and have ended only if this is the exact name"
                  .formatted(issuer)
              : "Revoked all of %s (%s in the list)".formatted(issuer, revoked));
      return Exit.OK;
    }
  }
}
