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
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Fetches the whole result of a query as the node's CSV. */
public final class CsvDownload {
  private static final String CSV = "text/csv";
  private static final Pattern HYPHEN = Pattern.compile("-(.)");

  private final Api api;
  private final @Nullable Filling filling;
  private final String path;
  private String omitted = "";
  private long maxRows = Long.MAX_VALUE;
  private Rows rows = new Rows(maxRows);

  /** {@code path} has the query. */
  public CsvDownload(Api api, String path) {
    this(api, null, path);
  }

  CsvDownload(Api api, @Nullable Filling filling, String path) {
    this.api = api;
    this.filling = filling;
    this.path = path;
  }

  /** Ends the download after this many rows below the header. */
  CsvDownload first(long count) {
    maxRows = count;
    return this;
  }

  /** The rows of the last transfer. */
  Rows rows() {
    return rows;
  }

  /** Prints the CSV, or saves it. A file is started again after a broken transfer. */
  public void to(
      Optional<OutputFile> target,
      Terminal terminal,
      BiFunction<String, Long, ProgressBar> progress) {
    if (target.isEmpty()) {
      retrying(() -> printOnce(new CsvPrinter(terminal)));
      return;
    }
    OutputFile file = target.get();
    try (ProgressBar bar = progress.apply("downloading", ProgressBar.UNKNOWN)) {
      file.save(part -> retrying(() -> file.write(part, bar, this::transfer)));
    }
  }

  private <T> T retrying(Supplier<T> attempt) {
    return filling == null ? api.retrying(attempt) : filling.await(attempt);
  }

  private HttpHeaders printOnce(CsvPrinter printer) {
    try {
      HttpHeaders headers =
          transfer(
              bytes -> {
                // Printing may block on a slow reader such as a pager. That time must not count
                // towards the timeout for a silent node.
                api.active(Backoff.forever());
                printer.print(bytes);
              });
      printer.finish();
      return headers;
    } catch (CommandException e) {
      if (!printer.abort()) {
        throw e;
      }
      // This one is not retried, which would print rows twice.
      throw new CommandException(e.exit, "the CSV is incomplete: " + e.getMessage(), e);
    }
  }

  private HttpHeaders transfer(Consumer<byte[]> sink) {
    Rows counted = new Rows(maxRows);
    rows = counted;
    HttpRequest.Builder request = api.request(path).header("Accept", CSV);
    HttpHeaders headers =
        api.streamWhile(
            request,
            bytes -> {
              sink.accept(counted.take(bytes));
              return counted.wantsMore();
            });
    String type = headers.firstValue("Content-Type").orElse("no media type");
    if (!type.toLowerCase(Locale.ROOT).startsWith(CSV)) {
      throw new CommandException(
          Exit.UNAVAILABLE, "%s: got %s, want %s".formatted(request.build().uri(), type, CSV));
    }
    omitted = headers.firstValue("Parley-Omitted").orElse("");
    return headers;
  }

  /**
   * Returns what the downloaded totals leave out. CSV has that in the header {@code
   * Parley-Omitted}, as a list of {@code name=value} items and bare flags. The result has the form
   * of a JSON page, so that callers can treat both alike.
   */
  Fields omissions() {
    JsonObject items = new JsonObject();
    for (String item : omitted.split(",", -1)) {
      String[] parts = item.strip().split("=", 2);
      String name =
          HYPHEN.matcher(parts[0]).replaceAll(one -> one.group(1).toUpperCase(Locale.ROOT));
      items.addProperty(name, parts.length == 2 ? parts[1] : "true");
    }
    Fields all = new Fields(items);
    return Fields.of("omitted", all, "includesErased", all.flag("includesErased"));
  }

  /** Counts the rows of CSV as it arrives, whatever its separator. For one thread. */
  static final class Rows {
    /**
     * The column of a statement's CSV that says whether a line is erased. The cells before it are a
     * period and a number, which contain no separator.
     */
    private static final int STATUS_COLUMN = 2;

    private final StringBuilder status = new StringBuilder();
    private final long max;
    private boolean quoted;
    private int column;

    /** The complete rows so far, including the header. */
    private long rows;

    private long erased;

    Rows(long max) {
      this.max = max;
    }

    /** Returns the bytes that belong to the header and the wanted rows. */
    byte[] take(byte[] bytes) {
      int taken = 0;
      while (taken < bytes.length && wantsMore()) {
        byte next = bytes[taken++];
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
      return taken == bytes.length ? bytes : Arrays.copyOf(bytes, taken);
    }

    boolean wantsMore() {
      return rows <= max;
    }

    boolean hasOnlyHeader() {
      return rows == 1;
    }

    /** The rows of a statement that stand for lines which are gone. */
    long erased() {
      return erased;
    }
  }
}
