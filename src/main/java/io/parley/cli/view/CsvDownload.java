package io.parley.cli.view;

import io.parley.cli.remote.Api;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Fetches the whole result of a query as the node's CSV.
 *
 * @param path with the query
 */
record CsvDownload(Api api, Filling filling, String path) {
  private static final String CSV = "text/csv";

  /** Starts again after a broken transfer. */
  void save(OutputFile file, ProgressBar bar) {
    file.save(part -> filling.await(() -> file.write(part, bar, this::transfer)));
  }

  void print(Terminal terminal) {
    filling.await(() -> printOnce(new CsvPrinter(terminal)));
  }

  private HttpResponse<Void> printOnce(CsvPrinter printer) {
    try {
      HttpResponse<Void> response =
          transfer(
              bytes -> {
                // A reader that takes its time, such as a pager, is no silence of the node.
                api.active(Backoff.forever());
                printer.print(bytes);
              });
      printer.finish();
      return response;
    } catch (CommandException e) {
      if (!printer.abort()) {
        throw e;
      }
      // This one is not retried, which would print rows twice.
      throw new CommandException(e.exit, "the CSV is incomplete: " + e.getMessage(), e);
    }
  }

  private HttpResponse<Void> transfer(Consumer<byte[]> sink) {
    HttpResponse<Void> response = api.stream(api.request(path).header("Accept", CSV), sink);
    String type = response.headers().firstValue("Content-Type").orElse("no media type");
    if (!type.toLowerCase(Locale.ROOT).startsWith(CSV)) {
      throw new CommandException(
          Exit.UNAVAILABLE, "%s: got %s, want %s".formatted(response.uri(), type, CSV));
    }
    return response;
  }
}
