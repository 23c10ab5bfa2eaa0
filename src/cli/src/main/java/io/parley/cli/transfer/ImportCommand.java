package io.parley.cli.transfer;

import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.UserFiles;
import io.parley.text.internal.CountingInput;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Uploads an export. */
@Command(
    name = "import",
    description = {
      "Checks an export, and merges it into the node.",
      "To resume, run it again: the node skips what it has.%n"
    })
public final class ImportCommand extends TransferCommand {
  /** How long the node may stay silent after the last byte was sent, while it merges the rest. */
  private static final Duration FINAL_MERGE = Duration.ofMinutes(10);

  @Parameters(paramLabel = "FILE", description = "An export.")
  Path file = Path.of("");

  @Option(
      names = "--foreign",
      description = "Accept another cluster's data. This cannot be undone.")
  boolean foreign;

  @Override
  protected Exit run() {
    if (file.toString().equals("-") || (Files.exists(file) && !Files.isRegularFile(file))) {
      throw CommandException.usage(file + ": want a regular file, because it is read twice");
    }
    String node = api().get("/status").text("node");
    // Only administrators may read /drain. So this call also refuses other users now, instead of
    // after the upload.
    if (!api().get("/drain").text("state").equals("serving")) {
      throw new CommandException(
          Exit.REFUSED,
          node
              + " is draining, and accepts no writes; run parley drain --cancel, or choose another node with --url");
    }
    try {
      long size = check(file, file.toString()).bytes();
      Fields result = api().retrying(() -> upload(size));
      report(result, "Imported the export of %s into %s".formatted(result.text("node"), node));
      result.texts("warnings").forEach(warning -> terminal().error("warning: " + warning));
    } catch (ApiException e) {
      // The node verifies more than the check here, such as the roots of the logs.
      throw new CommandException(
          e.is("serialisation") ? Exit.FAILED : e.exit,
          e.getMessage().replace("foreign=true", "--foreign"),
          e);
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
    return Exit.OK;
  }

  private Fields upload(long size) {
    try (InputStream in = UserFiles.open(file);
        ProgressBar bar = progress("importing", size)) {
      InputStream counted =
          new CountingInput(
              in,
              sent -> {
                bar.showBytes(sent);
                // The node has yet to merge what the sockets have buffered.
                api().active(sent == size ? FINAL_MERGE : Duration.ZERO);
              });
      return api()
          .send(
              api()
                  .request("/replica/import?foreign=" + foreign)
                  .header("Content-Type", "application/octet-stream")
                  .POST(BodyPublishers.ofInputStream(() -> counted)))
          .body();
    } catch (IOException e) {
      throw CommandException.file(file, e);
    }
  }
}
