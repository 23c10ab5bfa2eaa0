package io.parley.cli.register;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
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
    @Option(
        names = "--nodes",
        paramLabel = "N",
        description = "Wait until a number of nodes, a majority or all have the change.")
    @Nullable String nodes;

    final Exit send(HttpRequest.Builder request, String done) {
      // Without the key, a retry could undo what someone else has written in between.
      request.header("Idempotency-Key", UUID.randomUUID().toString());
      if (nodes != null) {
        request.header("Parley-Nodes", Api.encode(nodes));
      }
      Api.Reply reply = api().retrying(() -> api().send(request));
      if (reply.status() == 202) {
        throw new CommandException(
            Exit.NOT_READY,
            "the node has stored the change, but --nodes " + nodes + " is not confirmed");
      }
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
      // Java puts this character where it cannot decode an argument.
      if ((name + value).indexOf(0xfffd) >= 0) {
        throw CommandException.usage(
            "the name or the value has characters that this locale cannot read; set LC_ALL=C.UTF-8");
      }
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
