package io.parley.cli.site;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.remote.PlainCommand;
import io.parley.cli.support.Units;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Shows, pauses and resumes a site's link to its headquarters. */
@Command(
    name = "link",
    description = "At a site, shows, pauses or resumes the link to its headquarters.",
    subcommands = {LinkCommand.Status.class, LinkCommand.Pause.class, LinkCommand.Resume.class})
public final class LinkCommand extends ShowLink {
  /** Empty unless the node is a site and lets this user read its link now. */
  public static Optional<Fields> find(Api api) {
    try {
      return Optional.of(api.send(api.request("/link")).body());
    } catch (ApiException e) {
      if (e.status != 404 && e.status != 403 && e.status != 503) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Describes what a site has sent and then lost, from the status at either end; or is empty. */
  public static String loss(Fields end) {
    return end.has("lostAtSite")
        ? "headquarters has entries or corrections until %s that the site has lost, so their figures may differ. Those that are sent again without an id count twice"
            .formatted(Units.time(end.object("lostAtSite").text("latest")))
        : "";
  }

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
  static final class Pause extends PlainCommand {
    @Override
    protected void execute() {
      print(api().call(api().post("/link/pause")), "Paused the link");
    }
  }

  @Command(name = "resume", description = "Continues a paused link.")
  static final class Resume extends PlainCommand {
    @Override
    protected void execute() {
      print(api().call(api().post("/link/resume")), "Resumed the link");
    }
  }
}
