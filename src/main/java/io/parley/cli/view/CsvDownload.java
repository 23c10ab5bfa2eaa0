package io.parley.cli.view;

import com.google.gson.JsonObject;
import io.parley.cli.remote.Api;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Backoff;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.OutputFile;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Terminal;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Fetches the whole result of a query as the node's CSV. */
public final class CsvDownload {
  private static final String CSV = "text/csv";

  private final Api api;
  private final @Nullable Filling filling;
  private final String path;
  private String omitted = "";
  private @Nullable StatementRows rows;

  /** {@code path} has the query. */
  public CsvDownload(Api api, String path) {
    this(api, null, path);
  }

  CsvDownload(Api api, @Nullable Filling filling, String path) {
    this.api = api;
    this.filling = filling;
    this.path = path;
  }

  /** Runs a transfer of this download, which must be of a statement, and counts its rows. */
  StatementRows counting(Consumer<CsvDownload> transfer) {
    rows = new StatementRows();
    transfer.accept(this);
    return Objects.requireNonNull(rows);
  }

  /** Starts again after a broken transfer. */
  public void save(OutputFile file, ProgressBar bar) {
    file.save(part -> retrying(() -> file.write(part, bar, this::transfer)));
  }

  public void print(Terminal terminal) {
    retrying(() -> printOnce(new CsvPrinter(terminal)));
  }

  private <T> T retrying(Supplier<T> attempt) {
    return filling == null ? api.retrying(attempt) : filling.await(attempt);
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
    StatementRows counted = rows == null ? null : new StatementRows();
    rows = counted;
    HttpResponse<Void> response =
        api.stream(
            api.request(path).header("Accept", CSV),
            counted == null ? sink : sink.andThen(counted::add));
    String type = response.headers().firstValue("Content-Type").orElse("no media type");
    if (!type.toLowerCase(Locale.ROOT).startsWith(CSV)) {
      throw new CommandException(
          Exit.UNAVAILABLE, "%s: got %s, want %s".formatted(response.uri(), type, CSV));
    }
    omitted = response.headers().firstValue("Parley-Omitted").orElse("");
    return response;
  }

  /** What the downloaded totals lack, in the members with which a page of JSON says it. */
  Fields omissions() {
    JsonObject items = new JsonObject();
    for (String item : omitted.split(",", -1)) {
      String[] parts = item.strip().split("=", 2);
      items.addProperty(parts[0], parts.length == 2 ? parts[1] : "true");
    }
    Fields all = new Fields(items);
    return Fields.of("omitted", all, "includesErased", all.flag("includes-erased"));
  }

  /** Counts the rows of a statement's CSV as it arrives, whatever its separator. For one thread. */
  static final class StatementRows {
    /** The cells before it are a period and a number, which contain no separator. */
    private static final int STATUS_COLUMN = 2;

    private final StringBuilder status = new StringBuilder();
    private boolean quoted;
    private int column;
    private long rows;
    private long erased;

    void add(byte[] bytes) {
      for (byte next : bytes) {
        if (next == '"') {
          quoted = !quoted;
        } else if (!quoted && next == '\n') {
          rows++;
          erased += "erased".contentEquals(status) ? 1 : 0;
          status.setLength(0);
          column = 0;
        } else if (!quoted && (next == ',' || next == ';' || next == '\t')) {
          column++;
        } else if (column == STATUS_COLUMN) {
          status.append((char) next);
        }
      }
    }

    boolean hasOnlyHeader() {
      return rows == 1;
    }

    /** The rows that stand for lines which are gone. */
    long erased() {
      return erased;
    }
  }
}
