package io.parley.cli.checkpoint;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import java.net.http.HttpRequest;
import java.util.Locale;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** A command on the counters, maxima, registers, sets and maps in an automatic checkpoint. */
abstract class ValuesCommand extends OneCheckpoint {
  @Option(names = "--name", paramLabel = "NAME", description = "Only this name.")
  @Nullable String name;

  @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only names that begin so.")
  @Nullable String prefix;

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "Only counter, maximum, register, set or map.")
  @Nullable String type;

  @Option(
      names = "--snapshot",
      paramLabel = "NODE",
      description = "The node whose snapshot is read. Default: the node that you call.")
  @Nullable String node;

  final HttpRequest.Builder request(String route, @Nullable String other) {
    requireDecoded("an argument", name + prefix);
    if (name != null && (name.isEmpty() || prefix != null)) {
      throw CommandException.usage("give either a --name that is not empty, or a --prefix");
    }
    String query =
        parameter("name", name)
            + parameter("prefix", prefix)
            + parameter("type", type)
            + parameter("node", node)
            + parameter("to", other);
    return api().request(path() + route + query.replaceFirst("^&", "?"));
  }

  private static String parameter(String name, @Nullable String value) {
    return value == null ? "" : "&" + name + "=" + Api.encode(value);
  }

  /** Prints the items that pass a test, and returns the response's last line. */
  final Fields show(HttpRequest.Builder request, Predicate<Fields> shown, String... valueHeadings) {
    try (ProgressBar bar = progress(id, 100)) {
      ValueTable table = new ValueTable(terminal(), wantsJson(), bar, shown, valueHeadings);
      return table.print(sink -> api().stream(request.setHeader("Accept", "*/*"), sink));
    }
  }

  static String count(long items) {
    return String.format(Locale.ROOT, "%,d %s", items, items == 1 ? "item" : "items");
  }

  @Command(name = "values", description = "Lists the values that an automatic checkpoint holds.")
  static final class Values extends ValuesCommand {
    @Override
    protected Exit run() {
      Fields end = show(request("/values", null), any -> true, "VALUE");
      if (!wantsJson()) {
        terminal()
            .print(
                "%s in the snapshot of %s".formatted(count(end.number("items")), end.text("node")));
      }
      return Exit.OK;
    }
  }

  @Command(
      name = "diff",
      description = "Compares a checkpoint's values with the present ones, or with another's.")
  static final class Diff extends ValuesCommand {
    @Option(names = "--to", paramLabel = "ID", description = "The other checkpoint. Default: now.")
    @Nullable String other;

    @Override
    protected Exit run() {
      if ("latest".equals(other)) {
        other = api().get("/checkpoints/latest").text("id");
      }
      HttpRequest.Builder request = request("/diff", other);
      Fields end = show(request, any -> true, "IN " + id, other == null ? "NOW" : "IN " + other);
      if (!wantsJson()) {
        terminal()
            .print(
                "%s changed since the snapshot of %s"
                    .formatted(count(end.number("items")), end.text("node")));
      }
      return Exit.OK;
    }
  }
}
