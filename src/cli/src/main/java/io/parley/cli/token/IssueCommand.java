package io.parley.cli.token;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.OutputOptions;
import io.parley.cli.support.Terminal;
import io.parley.cli.support.Units;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;

/** Gets a token or link, which the node gives only once, and prints or saves it. */
abstract class IssueCommand extends NodeCommand {
  @Mixin OutputOptions output = new OutputOptions();

  /**
   * The node's response, once it has issued the token. If printing or saving fails after that, the
   * error must tell the user to revoke the token.
   */
  private @Nullable Fields response;

  /**
   * Standard output gets only the secret, so that a script can capture it.
   *
   * @param field of the response, which holds the secret
   */
  final Exit issue(Supplier<Fields> request, String field) {
    Optional<OutputFile> file = output.file();
    try {
      if (file.isEmpty()) {
        Fields issued = noted(request.get());
        print(issued, issued.text(field));
        terminal().requireOutput();
        if (!wantsJson()) {
          terminal().err().println(Terminal.escaped(summary(issued)));
        }
      } else {
        Fields saved = file.get().save(part -> save(noted(request.get()), field, part));
        print(saved, summary(saved));
      }
      Objects.requireNonNull(response).texts("warnings").forEach(terminal()::warn);
      return Exit.OK;
    } catch (CommandException e) {
      throw response == null
          ? e
          : new CommandException(
              e.exit,
              "%s. The token exists; run: parley tokens revoke %s"
                  .formatted(CommandException.reason(e), response.text("id")));
    }
  }

  private Fields noted(Fields issued) {
    response = issued;
    return issued;
  }

  private static Fields save(Fields issued, String field, Path part) throws IOException {
    Files.writeString(
        part, issued.text(field) + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    return Fields.of("id", issued.text("id"), "expires", issued.text("expires"));
  }

  private static String summary(Fields issued) {
    return "Issued %s, which expires at %s"
        .formatted(issued.text("id"), Units.time(issued.text("expires")));
  }
}
