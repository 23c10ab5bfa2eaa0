package io.parley.cli.remote;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that calls one node, and prints text or JSON. */
@Command(abbreviateSynopsis = true)
public abstract class NodeCommand implements Callable<Integer> {
  private static final String DEFAULT_URL = "http://127.0.0.1:8080";

  @Spec @Nullable CommandSpec spec;

  @ArgGroup(validate = false, heading = "%nCommon options:%n")
  Common common = new Common();

  private @Nullable Api api;

  static final class Common {
    @Option(names = "--json", description = "Print JSON.")
    boolean json;

    @Option(
        names = "--progress",
        negatable = true,
        description = "Show the progress of long work (default: on a terminal).")
    @Nullable Boolean progress;

    @Option(
        names = "--url",
        paramLabel = "URL",
        description = "The node (default: PARLEY_URL, or%n" + DEFAULT_URL + ").")
    @Nullable String url;

    @ArgGroup(validate = false)
    ConnectionOptions connection = new ConnectionOptions();
  }

  protected abstract Exit run();

  @Override
  public final Integer call() {
    CommandSpec own = Objects.requireNonNull(spec);
    // They would be ignored, and the change could go to the wrong node.
    for (CommandSpec above = own.parent(); above != null; above = above.parent()) {
      if (!above.commandLine().getParseResult().matchedArgs().isEmpty()) {
        throw CommandException.usage("put the options after \"%s\"".formatted(own.qualifiedName()));
      }
    }
    return run().code;
  }

  /** Runs the default subcommand with the common options of this command. */
  protected final Exit runAs(NodeCommand subcommand) {
    subcommand.spec = spec;
    subcommand.common = common;
    return subcommand.run();
  }

  protected final Terminal terminal() {
    return ((Terminal.Owner) Objects.requireNonNull(spec).root().userObject()).terminal();
  }

  protected final Api api() {
    if (api == null) {
      String url =
          common.url != null ? common.url : terminal().variable("PARLEY_URL").orElse(DEFAULT_URL);
      api = new Api(url, common.connection, terminal());
    }
    return api;
  }

  /** Java puts U+FFFD where it cannot decode an argument, and that must not be stored. */
  protected static void requireDecoded(String what, String argument) {
    if (argument.indexOf(0xfffd) >= 0) {
      throw CommandException.usage(
          what + " has characters that this locale cannot read; set LC_ALL=C.UTF-8");
    }
  }

  protected final boolean wantsJson() {
    return common.json;
  }

  /** Prints the result with {@code --json}, and otherwise runs {@code text}. */
  protected final void print(Fields result, Runnable text) {
    if (common.json) {
      terminal().json(result.toString());
    } else {
      text.run();
    }
  }

  /** Prints the result with {@code --json}, and otherwise the line. */
  protected final void print(Fields result, String line) {
    print(result, () -> terminal().print(line));
  }

  protected final void note(String text) {
    terminal().error("note: " + text);
  }

  protected final void warn(String text) {
    terminal().warn(text);
  }

  protected final ProgressBar progress(String label, long total) {
    return new ProgressBar(
        terminal().err(),
        Objects.requireNonNullElse(common.progress, terminal().interactive()),
        label,
        total);
  }
}
