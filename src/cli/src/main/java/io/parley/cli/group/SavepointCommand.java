package io.parley.cli.group;

import io.parley.checkpoint.StateHasher;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Units;
import io.parley.cli.support.UserFiles;
import io.parley.crdt.InvalidInputException;
import io.parley.group.savepoint.internal.Savepoint;
import io.parley.group.savepoint.internal.SavepointFile;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.StateRef;
import io.parley.text.internal.CountingInput;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Saves a consumer group's cursors, states and parked entries in a file, a <b>savepoint</b>, or
 * puts the group back to one.
 */
abstract class SavepointCommand extends OneGroup {
  @Parameters(index = "1", paramLabel = "FILE", description = "The savepoint's file.")
  Path file = Path.of("");

  @Command(
      name = "save",
      description = {
        "Saves a group's cursors, states and parked entries in a file.",
        "It holds up no retention, and no erasure reaches it.%n"
      })
  static final class Save extends SavepointCommand {
    @Option(names = "--force", description = "Replace the file if it exists.")
    boolean force;

    @Override
    protected Exit run() {
      OutputFile target = new OutputFile(file, force);
      Savepoint saved =
          target.save(
              part -> {
                download(target, part);
                try {
                  return verify(part);
                } catch (InvalidInputException e) {
                  throw new CommandException(
                      Exit.UNAVAILABLE, "the download was damaged, so nothing was saved; retry", e);
                }
              });
      long bytes = saved.checkpoints().stream().mapToLong(PartitionCheckpoint::bytes).sum();
      long parked = saved.checkpoints().stream().mapToLong(one -> one.parked().size()).sum();
      print(
          Fields.of("name", name, "file", file.toString(), "stateBytes", bytes, "parked", parked),
          "Saved %s to %s, with %s".formatted(name, file, content(bytes, parked)));
      if (saved.checkpoints().stream().allMatch(PartitionCheckpoint.START::equals)) {
        terminal().warn("the group has stored no progress yet, so a load goes back to its start");
      }
      return Exit.OK;
    }

    private void download(OutputFile target, Path part) {
      HttpRequest.Builder request = api().request(path() + "/savepoint");
      try (ProgressBar bar = progress("downloading", ProgressBar.UNKNOWN)) {
        api().retrying(() -> target.write(part, bar, sink -> api().stream(request, sink)));
      }
    }
  }

  @Command(
      name = "load",
      description = {
        "Puts a group back to a savepoint, or creates it from one.",
        "Members continue from there, so replace faulty ones first.%n"
      })
  static final class Load extends SavepointCommand {
    /**
     * How much longer the node may be silent after the last byte is sent. It has yet to store what
     * the sockets have buffered, and to check the log.
     */
    private static final Duration COMMIT = Duration.ofMinutes(5);

    @Option(
        names = "--discard-expired",
        description = "Give up parked entries that have expired, and entries that are lost.")
    boolean discardExpired;

    @Override
    protected Exit run() {
      if (file.toString().equals("-") || (Files.exists(file) && !Files.isRegularFile(file))) {
        throw CommandException.usage(file + ": want a regular file, because it is read twice");
      }
      // Without the key, a retry would put the group back a second time.
      String key = UUID.randomUUID().toString();
      Fields group;
      try {
        verify(file);
        // This call makes a wrong login fail before the upload. It also lets the upload be retried,
        // because Api retries a failed connection only after the node has answered once.
        api().find(path());
        group = api().retrying(() -> upload(key));
      } catch (InvalidInputException e) {
        throw new CommandException(Exit.USAGE, file + ": " + e.getMessage(), e);
      } catch (ApiException e) {
        throw new CommandException(
            e.exit, e.getMessage().replace("discardExpired=true", "--discard-expired"), e);
      } catch (IOException e) {
        throw CommandException.file(file, e);
      }
      group.texts("warnings").forEach(terminal()::warn);
      Fields totals = group.object("statistics");
      print(
          group,
          "Loaded %s as of %s, with %s"
              .formatted(
                  name,
                  Units.time(group.text("saved")),
                  content(totals.number("stateBytes"), totals.number("parked"))));
      return Exit.OK;
    }

    private Fields upload(String key) {
      try (InputStream in = UserFiles.open(file)) {
        long size = Files.size(file);
        try (ProgressBar bar = progress("loading", size)) {
          InputStream counted =
              new CountingInput(
                  in,
                  sent -> {
                    bar.showBytes(sent);
                    api().active(sent == size ? COMMIT : Duration.ZERO);
                  });
          return api()
              .send(
                  api()
                      .request(path() + "/savepoint?discardExpired=" + discardExpired)
                      .header("Content-Type", "application/octet-stream")
                      .header("Idempotency-Key", key)
                      .POST(BodyPublishers.ofInputStream(() -> counted)))
              .body();
        }
      } catch (IOException e) {
        throw CommandException.file(file, e);
      }
    }
  }

  /** Reads a whole savepoint file, which checks each state against its hash. */
  private static Savepoint verify(Path path) throws IOException {
    try (InputStream in = UserFiles.open(path)) {
      SavepointFile file = new SavepointFile(in);
      for (StateRef state : file.savepoint().states()) {
        StateHasher hasher = new StateHasher(chunk -> {});
        file.read(state, hasher::update, () -> hasher.head().root());
      }
      file.end();
      return file.savepoint();
    }
  }

  private static String content(long stateBytes, long parked) {
    return "%s of state and %s parked".formatted(Units.bytes(stateBytes), Units.entries(parked));
  }
}
