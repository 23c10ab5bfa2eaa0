package io.parley.cli.site;

import io.parley.cli.remote.Fields;
import io.parley.cli.remote.NodeCommand;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Units;
import picocli.CommandLine.Command;

/** Shows, pauses and resumes a site's link to its headquarters. */
@Command(
    name = "link",
    description = "At a site, shows, pauses or resumes the link to its headquarters.",
    subcommands = {LinkCommand.Status.class, LinkCommand.Pause.class, LinkCommand.Resume.class})
public final class LinkCommand extends ShowLink {
  /** Describes the link in one line. */
  public static String summary(Fields link) {
    return "%s, %s waiting for %s%s"
        .formatted(
            link.text("state"),
            Units.entries(link.object("lag").number("entries")),
            link.text("url"),
            link.has("error") ? ": " + link.object("error").text("message") : "");
  }

  @Command(
      name = "status",
      description = "Shows the link's state, what is waiting and its rules (the default).")
  static final class Status extends ShowLink {}

  @Command(
      name = "pause",
      description = "Stops sending and receiving. Retention still keeps what is not delivered.")
  static final class Pause extends NodeCommand {
    @Override
    protected Exit run() {
      print(api().retrying(() -> api().send(api().post("/link/pause"))).body(), "Paused the link");
      return Exit.OK;
    }
  }

  @Command(name = "resume", description = "Continues a paused link.")
  static final class Resume extends NodeCommand {
    @Override
    protected Exit run() {
      print(
          api().retrying(() -> api().send(api().post("/link/resume"))).body(), "Resumed the link");
      return Exit.OK;
    }
  }
}
