package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.StoredDefinitions;
import io.parley.cli.support.CommandException;
import java.net.http.HttpRequest;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the sites of headquarters, and shows or operates one. */
@Command(
    name = "sites",
    description = "Lists and manages the sites that connect to this cluster, their headquarters.",
    subcommands = {
      SitesCommand.ListAll.class,
      SitesCommand.Show.class,
      DefineSite.class,
      ReplaceToken.class,
      SitesCommand.Revoke.class,
      SitesCommand.Resync.class,
      SitesCommand.SetAside.class,
      SitesCommand.Delete.class,
      SitesCommand.Keys.class,
      SitesCommand.Policy.class,
      TemplatesCommand.class
    })
public final class SitesCommand extends SiteList {
  @Command(name = "list", description = "Lists sites (the default).")
  static final class ListAll extends SiteList {}

  @Command(name = "show", description = "Shows a site's state, lag, errors and rules.")
  static final class Show extends OneSite {
    @Option(
        names = "--definition",
        description = "Print only the definition, as sites define reads it.")
    boolean onlyDefinition;

    @Override
    protected void execute() {
      Fields site = api().get(path());
      if (onlyDefinition) {
        Fields definition = StoredDefinitions.of(site);
        print(definition, () -> StoredDefinitions.print(definition, terminal()));
      } else {
        print(site, () -> SiteTables.site(site).print(terminal()));
      }
    }
  }

  @Command(
      name = "revoke",
      description = "Ends a site's access at once. Only a new token lets it connect again.")
  static final class Revoke extends OneSite {
    @Override
    protected void execute() {
      print(api().call(api().post(path() + "/revoke")), "Revoked the site " + name);
    }
  }

  @Command(
      name = "resync",
      description =
          "Lets a forked site send again, as after a restore from a dump. Entries that have arrived are left out.")
  static final class Resync extends OneSite {
    @Override
    protected void execute() {
      // Without the key, a retry is refused once the site is no longer forked.
      HttpRequest.Builder request =
          api().post(path() + "/resync").header("Idempotency-Key", UUID.randomUUID().toString());
      print(api().call(request), "The site %s will send its entries again".formatted(name));
    }
  }

  @Command(
      name = "set-aside",
      description =
          "Lets a site's link pass the entry that headquarters refuses. The entry stays at the site, and counts as lost here.")
  static final class SetAside extends OneSite {
    @Parameters(
        index = "1",
        paramLabel = "ORIGIN/SEQUENCE",
        description = "The entry, as sites show names it.")
    String entry = "";

    @Override
    protected void execute() {
      Matcher parts = Pattern.compile("([^/]+)/([0-9]{1,18})").matcher(entry);
      if (!parts.matches()) {
        throw CommandException.usage(
            "ORIGIN/SEQUENCE: got \"%s\", want an entry as sites show names it".formatted(entry));
      }
      Fields body = Fields.of("origin", parts.group(1), "sequence", Long.parseLong(parts.group(2)));
      // Without the key, a retry is refused once the link has passed the entry.
      print(
          api().postOnce(path() + "/set-aside", body),
          "Set aside the entry %s of the site %s".formatted(entry, name));
    }
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Revokes a site and deletes its definition. Its entries and keys stay.")
  static final class Delete extends OneSite {
    @Override
    protected void execute() {
      api().delete(path());
      print(Fields.of("name", name), "Deleted the site " + name);
    }
  }

  @Command(name = "keys", description = "Lists the keys that have signed a site's entries.")
  static final class Keys extends OneSite {
    @Override
    protected void execute() {
      Fields keys = api().get(path() + "/keys");
      print(keys, () -> SiteTables.keys(keys).print(terminal()));
    }
  }

  @Command(
      name = "policy",
      description = "Prints a policy that trusts only a site's keys, for verify --policy.")
  static final class Policy extends OneSite {
    @Override
    protected void execute() {
      String policy = api().retrying(() -> api().text(api().request(path() + "/policy")));
      print(Fields.of("policy", policy), () -> policy.lines().forEach(terminal()::text));
    }
  }
}
