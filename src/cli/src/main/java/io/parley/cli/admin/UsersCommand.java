package io.parley.cli.admin;

import com.google.gson.JsonNull;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.UserFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and changes users. */
@Command(
    name = "users",
    description = "Lists, adds, changes and removes users.",
    subcommands = {
      UsersCommand.ListAll.class,
      UsersCommand.Add.class,
      UsersCommand.Password.class,
      UsersCommand.SetAccess.class,
      UsersCommand.Remove.class
    })
public final class UsersCommand extends UserList {
  private static final String RIGHTS =
      "The four lists of rights are set together, and an omitted one allows nothing.%n";

  @Command(name = "list", description = "Lists users (the default).")
  static final class ListAll extends UserList {}

  abstract static class OneUser extends NodeCommand {
    @Parameters(paramLabel = "NAME", description = "The user.")
    String name = "";

    String path() {
      return "/users/" + Api.encode(name);
    }

    Fields existing() {
      return api().find(path()).orElseThrow(this::unknown);
    }

    CommandException unknown() {
      return new CommandException(
          Exit.REFUSED, "this node has no user " + name + "; parley users lists them");
    }

    Exit report(String verb, Fields user) {
      print(
          user,
          "%s %s on %s"
              .formatted(
                  verb, name, user.text("scope").equals("cluster") ? "all nodes" : "this node"));
      return Exit.OK;
    }
  }

  static final class NewPassword {
    private static final String VARIABLE = "PARLEY_NEW_PASSWORD";

    @Option(
        names = "--new-password-file",
        paramLabel = "FILE",
        description = "The password to set (default: " + VARIABLE + " or a prompt).")
    @Nullable Path file;

    String read(Terminal terminal, String user) {
      return file != null
          ? UserFiles.secret(file)
          : terminal.variable(VARIABLE).orElseGet(() -> ask(terminal, user));
    }

    private static String ask(Terminal terminal, String user) {
      String password =
          terminal
              .askPassword("New password for " + user)
              .orElseThrow(
                  () -> CommandException.usage("give --new-password-file or set " + VARIABLE));
      if (!terminal.askPassword("Repeat it").equals(Optional.of(password))) {
        throw CommandException.usage("the passwords differ");
      }
      return password;
    }
  }

  @Command(
      name = "add",
      description = {
        "Adds a user on all nodes.",
        "A user without rights is limited only by roles.",
        RIGHTS
      })
  static final class Add extends OneUser {
    @Mixin AccessOptions access = new AccessOptions();
    @Mixin NewPassword password = new NewPassword();

    @Option(names = "--node-only", description = "Add the user only on this node.")
    boolean nodeOnly;

    @Override
    protected Exit run() {
      Fields user = access.change();
      if (!user.has("roles")) {
        throw CommandException.usage(
            "give --role: monitor, auditor, reader, writer, corrector or admin");
      }
      if (api().find(path()).isPresent()) {
        throw new CommandException(
            Exit.REFUSED, name + " already exists; use \"users set\" or \"users password\"");
      }
      user.json().addProperty("password", password.read(terminal(), name));
      return report(
          "Added", api().change("PUT", path() + (nodeOnly ? "" : "?scope=cluster"), user));
    }
  }

  @Command(name = "password", description = "Changes a user's password.")
  static final class Password extends OneUser {
    @Mixin NewPassword password = new NewPassword();

    @Override
    protected Exit run() {
      existing();
      return report(
          "Changed the password of",
          api().change("PUT", path(), Fields.of("password", password.read(terminal(), name))));
    }
  }

  @Command(
      name = "set",
      description = {"Replaces a user's roles or rights.", RIGHTS})
  static final class SetAccess extends OneUser {
    @Mixin AccessOptions access = new AccessOptions();

    @Option(names = "--unrestricted", description = "Limit the user only by roles.")
    boolean unrestricted;

    @Override
    protected Exit run() {
      Fields change = access.change();
      if (unrestricted) {
        if (change.has("rights")) {
          throw CommandException.usage("give either --unrestricted or rights");
        }
        change.json().add("rights", JsonNull.INSTANCE);
      }
      if (change.json().isEmpty()) {
        throw CommandException.usage(
            "give --role, rights such as --read-streams, or --unrestricted");
      }
      existing();
      Fields user = api().change("PUT", path(), change);
      print(user, () -> table(List.of(user)).print(terminal()));
      if (user.has("warning")) {
        terminal().warn(user.text("warning"));
      }
      return Exit.OK;
    }
  }

  @Command(name = "remove", description = "Removes a user.")
  static final class Remove extends OneUser {
    @Override
    protected Exit run() {
      Fields user = api().find(path()).orElse(null);
      if (user == null) {
        return settle();
      }
      // Without the scope, a retry could also remove a cluster user of the same name.
      api().delete(path() + (user.has("scope") ? "?scope=" + user.text("scope") : ""));
      return report("Removed", user);
    }

    /**
     * Removes a user whom the node does not list. That succeeds if the user's earlier removal is in
     * conflict with a concurrent change, which removing the user again resolves.
     */
    private Exit settle() {
      try {
        api().delete(path() + "?scope=cluster");
      } catch (ApiException e) {
        throw e.status == 404 ? unknown() : e;
      }
      return report("Removed", Fields.of("name", name, "scope", "cluster"));
    }
  }
}
