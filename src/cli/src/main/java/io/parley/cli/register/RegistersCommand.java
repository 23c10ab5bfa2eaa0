package io.parley.cli.register;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.remote.ReplicationOptions;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.net.http.HttpRequest;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
    @Mixin ReplicationOptions replication = new ReplicationOptions();

    final Exit send(HttpRequest.Builder request, String done) {
      Api.Reply reply = replication.send(api(), request);
      Fields written = reply.body();
      if (written.has("droppedExpiry")) {
        terminal()
            .warn(
                "the register was to expire at %s, and now never does; give --expires to set an expiry"
                    .formatted(written.text("droppedExpiry")));
      }
      replication.requireConfirmed(reply);
      String end = written.has("expires") ? ", which expires at " + written.text("expires") : "";
      print(written, done + " the register " + name + end);
      return Exit.OK;
    }
  }

  @Command(name = "set", description = "Creates a register, or replaces its value.")
  static final class Put extends Change {
    @Parameters(index = "1", paramLabel = "VALUE", description = "It is stored as text/plain.")
    String value = "";

    @Option(
        names = "--expires",
        paramLabel = "WHEN",
        description =
            "A duration such as 10m, or a time such as 2031-01-01T00:00:00Z. Default: never.")
    @Nullable String expires;

    @Option(names = "--if-absent", description = "Only if the register has no value at this node.")
    boolean ifAbsent;

    @Option(
        names = "--if-match",
        paramLabel = "STAMP",
        description =
            "Only if this node's value has the stamp from get --json, or * for any value.")
    @Nullable String stamp;

    @Override
    protected Exit run() {
      requireDecoded("the name or the value", name + value);
      if (ifAbsent && stamp != null) {
        throw CommandException.usage("--if-absent and --if-match exclude each other; give one");
      }
      HttpRequest.Builder request =
          api().request("PUT", RegisterValue.path(name), "text/plain", value);
      if (expires != null) {
        request.header("Parley-Expires", headerValue("--expires", expires));
      }
      if (ifAbsent) {
        request.header("If-None-Match", "*");
      }
      if (stamp != null) {
        String bare = headerValue("--if-match", stamp.replace("\"", ""));
        request.header("If-Match", bare.equals("*") ? bare : '"' + bare + '"');
      }
      return send(request, "Set");
    }

    /**
     * Refuses a value that is empty or does not fit in a header. A proxy may drop an empty header,
     * and the write would then lose its expiry or condition.
     */
    private static String headerValue(String option, String text) {
      if (!text.strip().matches("\\p{Print}+")) {
        throw CommandException.usage(option + " needs a value of printable ASCII characters");
      }
      return text.strip();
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
