package io.parley.cli.admin;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Takes a node out of service. */
@Command(
    name = "drain",
    description = {
      "Stops the node's writes, and waits until it is safe to stop.",
      "The drain lasts until --cancel or a restart.%n"
    })
public final class DrainCommand extends NodeCommand {
  @Option(
      names = "--wait",
      paramLabel = "DURATION",
      description = "How long to wait for the peers (default: 5m).")
  Duration limit = Duration.ofMinutes(5);

  @Option(names = "--check", description = "Only show whether it is safe to stop.")
  boolean check;

  @Option(names = "--cancel", description = "Accept writes again.")
  boolean cancel;

  @Override
  protected Exit run() {
    if (check && cancel) {
      throw CommandException.usage("give either --check or --cancel");
    }
    String node = api().get("/status").text("node");
    Fields drain = cancel ? api().delete("/drain") : check ? api().get("/drain") : drain();
    print(
        drain,
        () -> {
          terminal()
              .print("%s is %s: %s".formatted(node, drain.text("state"), drain.text("message")));
          drain.texts("waitingFor").forEach(reason -> terminal().print("  " + reason));
          if (drain.text("state").equals("draining")) {
            terminal().error("note: it refuses writes until parley drain --cancel, or a restart");
          }
        });
    return cancel || drain.flag("safeToStop") ? Exit.OK : Exit.NOT_READY;
  }

  private Fields drain() {
    Fields drain = api().change("PUT", "/drain", Fields.of());
    Backoff backoff = new Backoff(limit);
    List<String> shown = List.of();
    while (drain.text("state").equals("draining") && backoff.pause(Duration.ofMillis(250))) {
      if (!shown.equals(drain.texts("waitingFor"))) {
        shown = drain.texts("waitingFor");
        terminal().error("waiting: " + String.join("; ", shown));
      }
      drain = api().get("/drain");
    }
    return drain;
  }
}
