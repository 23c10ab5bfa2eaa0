package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.remote.ApiException;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Terminal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Repeats a query while its view is still <b>filling</b>, which means that it has not yet read the
 * log to its end, and shows the progress.
 */
final class Filling {
  private final Api api;
  private final Terminal terminal;
  private final String view;
  private final Duration limit;
  private String shown = "";

  /** Waits for the view with the API path {@code view}, at most for {@code limit}. */
  Filling(Api api, Terminal terminal, String view, Duration limit) {
    this.api = api;
    this.terminal = terminal;
    this.view = view;
    this.limit = limit;
  }

  /** Other temporary failures are retried for as long as {@code --retry} says. */
  <T> T await(Supplier<T> query) {
    Backoff backoff = new Backoff(limit);
    Optional<T> result = Optional.empty();
    while (result.isEmpty()) {
      result = api.retrying(() -> attempt(query, backoff));
    }
    return result.get();
  }

  private <T> Optional<T> attempt(Supplier<T> query, Backoff backoff) {
    try {
      return Optional.of(query.get());
    } catch (ApiException e) {
      if (!e.is("behind")) {
        throw e;
      }
      String progress = progress(e);
      if (!progress.equals(shown) && !limit.isZero()) {
        terminal.error("waiting: " + progress);
        shown = progress;
      }
      if (!backoff.pause(e.retryAfter)) {
        throw new CommandException(
            Exit.NOT_READY, progress + "; try later, or with a longer --wait", e);
      }
      return Optional.empty();
    }
  }

  private String progress(ApiException behind) {
    Api.Reply reply;
    try {
      reply = api.send(api.request(view));
    } catch (ApiException e) {
      if (!e.is("behind")) {
        throw e;
      }
      return "the node has yet to fetch the view from its peers";
    }
    Fields status = reply.body();
    // Waiting longer would hide the problem, which the response names.
    if (status.text("state").equals("failing")) {
      throw behind;
    }
    return reply
        .headers()
        .firstValue("Parley-Behind")
        .map(writes -> "the node has yet to fetch " + writes + " writes from its peers")
        .orElse(
            "the view %s has read %s of %s"
                .formatted(
                    status.text("name"),
                    ViewTables.percent(
                        status,
                        status.text("state").equals("ready") && status.has("rebuilding")
                            ? "rebuilding"
                            : "progress"),
                    status.has("rebuilding") ? "its changed periods" : "the log"));
  }
}
