package io.parley.cli.remote;

import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** Confirms a harmful change, by {@code --yes} or by a question on a terminal. */
@NullMarked
public final class ConfirmOption {
  @Option(
      names = {"-y", "--yes"},
      description = "Accept what the change would lose, and do not ask.")
  boolean yes;

  public boolean given() {
    return yes;
  }

  /** Sends a change to a path. If the node asks for a confirmation, passes its question on. */
  public <T> T send(Terminal terminal, String path, Function<String, T> change) {
    if (!yes) {
      try {
        return change.apply(path);
      } catch (ApiException e) {
        if (!e.is("confirmation-required")) {
          throw e;
        }
        ask(terminal, e.problem.text("loss"));
      }
    }
    return change.apply(path + (path.contains("?") ? "&" : "?") + "confirm=true");
  }

  /** Fails unless the user accepts a loss, which is one or more sentences. */
  public static void ask(Terminal terminal, String loss) {
    if (!terminal.confirm(loss + " Continue?")) {
      throw new CommandException(
          Exit.REFUSED, "nothing was changed. " + loss + " To accept that, add --yes");
    }
  }
}
