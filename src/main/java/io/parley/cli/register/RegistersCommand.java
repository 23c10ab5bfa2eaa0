package io.parley.cli.register;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists registers, and reads, writes or deletes one. */
@Command(
    name = "registers",
    description = "Lists, reads and writes registers, which are named values such as price/tea.",
    subcommands = {
      RegistersCommand.ListSome.class,
      RegistersCommand.Get.class,
      RegistersCommand.Put.class,
      RegistersCommand.Delete.class
    })
public final class RegistersCommand extends RegisterList {
  @Command(
      name = "list",
      description = {
        "Lists registers with the beginning of their values (the default).",
        "Each value takes a request, so give a prefix if there are many.%n"
      })
  static final class ListSome extends RegisterList {
    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        description =
            "Only names that begin with this. The command's own registers under append/ are listed only if the prefix asks for them.")
    String prefix = "";

    @Override
    String prefix() {
      return prefix;
    }
  }

  abstract static class OneRegister extends NodeCommand {
    @Parameters(index = "0", paramLabel = "NAME", description = "The register, such as price/tea.")
    String name = "";
  }

  @Command(
      name = "get",
      description = {
        "Prints a register's value.",
        "Text ends with a line break. A binary value goes unchanged into a file or a pipe.%n"
      })
  static final class Get extends OneRegister {
    @Override
    protected Exit run() {
      RegisterValue value = RegisterValue.read(api(), name);
      print(value.json(), () -> value.print(terminal()));
      terminal().requireOutput();
      return Exit.OK;
    }
  }

  abstract static class Change extends OneRegister {
    @Mixin ReplicationOptions replication = new ReplicationOptions();

    final Exit send(HttpRequest.Builder request, String done) {
      Api.Reply reply = replication.send(api(), request);
      replication.requireConfirmed(reply);
      print(reply.body(), done + " the register " + name);
      return Exit.OK;
    }
  }

  @Command(name = "set", description = "Creates a register, or replaces its value.")
  static final class Put extends Change {
    @Parameters(index = "1", paramLabel = "VALUE", description = "It is stored as text/plain.")
    String value = "";

    @Override
    protected Exit run() {
      requireDecoded("the name or the value", name + value);
      return send(api().request("PUT", RegisterValue.path(name), "text/plain", value), "Set");
    }
  }

  @Command(
      name = "delete",
      aliases = "remove",
      description = "Deletes a register. It is no error if there is none.")
  static final class Delete extends Change {
    @Override
    protected Exit run() {
      return send(api().request(RegisterValue.path(name)).DELETE(), "Deleted");
    }
  }
}
