package io.parley.cli.admin;

import com.google.gson.JsonObject;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.ConfirmOption;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Table;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists streams and policies by pattern, and shows or changes one. */
@Command(
    name = "streams",
    description = "Lists streams, and sets their retention and archive policies.",
    subcommands = {
      StreamsCommand.ListAll.class,
      StreamsCommand.Show.class,
      StreamsCommand.SetPolicy.class,
      StreamsCommand.Remove.class
    })
public final class StreamsCommand extends NodeCommand {
  @Override
  protected Exit run() {
    Fields streams = list(api(), "");
    print(streams, () -> printList(streams, terminal()));
    printWarnings(streams, terminal());
    return Exit.OK;
  }

  @Command(name = "list", description = "Lists streams and policies by pattern (the default).")
  static final class ListAll extends NodeCommand {
    @Parameters(paramLabel = "PATTERN", description = "Only these streams, such as 'orders.*'.")
    List<String> patterns = new ArrayList<>();

    @Override
    protected Exit run() {
      Fields streams =
          list(
              api(),
              patterns.stream()
                  .map(one -> "&stream=" + Api.encode(one))
                  .collect(Collectors.joining()));
      print(streams, () -> printList(streams, terminal()));
      printWarnings(streams, terminal());
      return Exit.OK;
    }
  }

  @Command(name = "show", description = "Shows a stream's totals, its policy and what holds it up.")
  static final class Show extends NodeCommand {
    @Parameters(paramLabel = "STREAM", description = "Its name, or a pattern that has a policy.")
    String name = "";

    @Override
    protected Exit run() {
      Fields stream = api().get("/streams/" + Api.encode(name));
      print(stream, () -> facts(stream).print(terminal()));
      stream.texts("warnings").forEach(terminal()::warn);
      return Exit.OK;
    }
  }

  @Command(
      name = "set",
      description = {
        "Changes the policy of a stream, or of all streams that match a pattern and have none of their own.",
        "LIMITS is none, or a list of an age, a size and a count: 30d,10GB,5000entries. An option replaces all three. Options that you omit keep their limits.%n"
      })
  static final class SetPolicy extends NodeCommand {
    @Parameters(
        paramLabel = "STREAM",
        description = "A name, or a pattern such as 'audit.*'. It need not exist yet.")
    String name = "";

    @Option(
        names = "--archive",
        paramLabel = "LIMITS",
        description = "Keep this much on the nodes, and move older entries to the archive.")
    @Nullable String archive;

    @Option(
        names = "--retention",
        paramLabel = "LIMITS",
        description =
            "Drop older entries, also from the archive, once no peer or group needs them.")
    @Nullable String retention;

    @Option(
        names = "--hard-limit",
        paramLabel = "LIMITS",
        description = "Drop older entries even if they are needed.")
    @Nullable String hardLimit;

    @Option(
        names = "--inherit",
        negatable = true,
        description =
            "Drop its own limits, so that a pattern's apply. With --no-inherit, it keeps its present limits whatever the patterns say.")
    @Nullable Boolean inherit;

    @Option(
        names = "--correctable",
        negatable = true,
        description =
            "Allow corrections of its events, which is the default. --no-correctable forbids them.")
    @Nullable Boolean correctable;

    /** Has no effect, because every stream requires op. */
    @Option(names = "--require-op", negatable = true, hidden = true)
    @Nullable Boolean requireOp;

    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected Exit run() {
      JsonObject patch = new JsonObject();
      if (archive != null) {
        patch.add("archive", Limits.parse("--archive", archive));
      }
      if (retention != null) {
        patch.add("retention", Limits.parse("--retention", retention));
      }
      if (hardLimit != null) {
        patch.add("hardLimit", Limits.parse("--hard-limit", hardLimit));
      }
      if (inherit != null) {
        patch.addProperty("inherit", inherit);
      }
      if (correctable != null) {
        patch.addProperty("correctable", correctable);
      }
      if (patch.isEmpty() && requireOp == null) {
        throw CommandException.usage(
            "give --archive, --retention, --hard-limit, --inherit or --correctable");
      }
      Fields stream =
          confirm.send(
              terminal(),
              "/streams/" + Api.encode(name),
              path -> api().change("PATCH", path, new Fields(patch)));
      print(stream, () -> facts(stream).print(terminal()));
      stream.texts("warnings").forEach(terminal()::warn);
      return Exit.OK;
    }
  }

  @Command(
      name = "remove",
      description =
          "Removes a stream that has no entries left and its policy, or a pattern's limits.")
  static final class Remove extends NodeCommand {
    @Parameters(paramLabel = "STREAM", description = "Its name, or a pattern that has a policy.")
    String name = "";

    @Mixin ConfirmOption confirm = new ConfirmOption();

    @Override
    protected Exit run() {
      if (name.contains("*")) {
        Fields rest = confirm.send(terminal(), "/streams/" + Api.encode(name), api()::delete);
        String lock = isErasable(rest) ? "" : "; its streams still forbid erasure";
        print(rest, () -> terminal().print("Removed the limits of " + name + lock));
      } else {
        Fields removed = api().delete("/streams/" + Api.encode(name));
        print(removed, () -> terminal().print("Removed the stream " + name));
      }
      return Exit.OK;
    }
  }

  /** All streams, and the policies by pattern, which every page has. */
  private static Fields list(Api api, String query) {
    Fields first = api.get("/streams?limit=1000" + query);
    Fields all = first.has("next") ? api.list("/streams", query) : first;
    if (first.has("policies")) {
      all.json().add("policies", first.json().get("policies"));
    }
    return all;
  }

  private static void printList(Fields streams, Terminal terminal) {
    table(streams).print(terminal);
    List<Fields> policies = streams.objects("policies");
    if (!policies.isEmpty()) {
      Table table = new Table("PATTERN", "ARCHIVE AFTER", "RETENTION", "HARD LIMIT", "ERASABLE");
      for (Fields policy : policies) {
        table.row(
            policy.text("pattern"),
            Limits.show(policy.object("archive")),
            Limits.show(policy.object("retention")),
            Limits.show(policy.object("hardLimit")),
            isErasable(policy) ? "yes" : "no");
      }
      terminal.print("");
      table.print(terminal);
    }
  }

  private static void printWarnings(Fields streams, Terminal terminal) {
    streams.objects("items").forEach(one -> one.texts("warnings").forEach(terminal::warn));
  }

  private static boolean isErasable(Fields policy) {
    return !policy.text("erasable").equals("false");
  }

  private static Table table(Fields streams) {
    Table table =
        new Table(
            "STREAM",
            ">ENTRIES",
            ">SIZE",
            ">ARCHIVED",
            "LAST WRITE",
            "ARCHIVE AFTER",
            "RETENTION",
            "HARD LIMIT",
            "POLICY FROM");
    for (Fields stream : streams.objects("items")) {
      table.row(
          stream.text("name"),
          Units.number(stream.number("entries")),
          Units.bytes(stream.number("bytes")),
          stream.has("archived") ? Units.number(stream.object("archived").number("entries")) : "",
          Units.time(stream.text("lastWrite")),
          Limits.show(stream.object("archive")),
          Limits.show(stream.object("retention")),
          Limits.show(stream.object("hardLimit")),
          stream.text("policyFrom"));
    }
    return table;
  }

  private static Table facts(Fields stream) {
    Table facts = new Table();
    if (stream.has("pattern")) {
      facts.row("pattern", stream.text("pattern"));
    } else {
      facts.row("stream", stream.text("name"));
      facts.row("total", totals(stream));
      facts.row("archived", stream.has("archived") ? totals(stream.object("archived")) : "");
      facts.row("first write", Units.time(stream.text("firstWrite")));
      facts.row("last write", Units.time(stream.text("lastWrite")));
    }
    facts.row("archive after", Limits.show(stream.object("archive")));
    facts.row("retention", Limits.show(stream.object("retention")));
    facts.row("hard limit", Limits.show(stream.object("hardLimit")));
    facts.row("erasable", isErasable(stream) ? "yes" : "no");
    // The node sends correctable and inherit only if they differ from their defaults.
    if (stream.has("correctable")) {
      facts.row("correctable", "no");
    }
    if (stream.has("policyFrom")) {
      facts.row("policy from", stream.text("policyFrom"));
    }
    if (stream.has("policyConflict")) {
      facts.row("conflict", "a policy was deleted while a wider one changed; delete it again");
    }
    if (stream.has("lockedBy")) {
      facts.row("locked by", stream.text("lockedBy"));
    }
    if (stream.has("inherit")) {
      facts.row("inherits", "no");
    }
    for (Fields hold : stream.objects("heldBy")) {
      String effect =
          List.of("stream", "identity").contains(hold.text("kind"))
              ? " (keeps only old headers)"
              : "";
      facts.row("held by", holder(hold) + ", since " + Units.time(hold.text("since")) + effect);
    }
    return facts;
  }

  private static String holder(Fields hold) {
    return hold.text("kind").equals("statement")
        ? "the next statement of view %1$s (see parley periods %1$s)".formatted(hold.text("name"))
        : (hold.text("kind") + " " + hold.text("name")).strip();
  }

  private static String totals(Fields part) {
    return Units.entries(part.number("entries")) + ", " + Units.bytes(part.number("bytes"));
  }
}
