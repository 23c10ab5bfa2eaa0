package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.cli.remote.Api;
import io.parley.cli.statement.Gap;
import io.parley.cli.statement.SignedLog.Item;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Json;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.StreamPattern;
import io.parley.tlog.Tile;
import io.parley.tlog.VerificationException;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the bodies of the entries in one <b>bundle</b>, which is up to 256 consecutive entries of
 * a signed log, and checks each against its verified header. Thread-safe.
 */
interface Bodies {
  /**
   * Gives an item for each header.
   *
   * @param headers all those of the bundle that are in the streams
   */
  void of(Tile bundle, List<StreamPattern> streams, List<Entry> headers, Consumer<Item> action);

  private static VerificationException mismatch(Entry header, String where) {
    return new VerificationException(
        "entry %s in %s does not match its signed header".formatted(header.sequence(), where));
  }

  /** One log at a node. */
  record AtNode(LogSource source) implements Bodies {
    /** More than the largest attributes take in base64, with the names of a line's members. */
    private static final int LINE_BYTES = 1 << 17;

    private record Line(
        long sequence,
        @Nullable String prefix,
        @Nullable String payload,
        @Nullable String absent) {}

    @Override
    public void of(
        Tile bundle, List<StreamPattern> streams, List<Entry> headers, Consumer<Item> action) {
      String path = bundle.bundlePath().replace("/entries/", "/bodies/");
      String url = source.location() + "/" + path;
      String query =
          streams.stream()
              .map(stream -> "stream=" + Api.encode(stream.text()))
              .collect(Collectors.joining("&", "?", ""));
      // Base64 makes a payload a third larger, so twice its size is a safe bound.
      int limit = headers.stream().mapToInt(one -> LINE_BYTES + 2 * one.header().size()).sum();
      Runnable gone =
          () -> {
            throw new GoneException(bundle, url + ": HTTP 410, but the log is not cut there");
          };
      // A response can have hundreds of megabytes. A retry skips the lines that are done.
      Deque<Entry> left = new ArrayDeque<>(headers);
      IOFunction<InputStream, Boolean> reader =
          in -> {
            BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8));
            for (String text = lines.readLine(); text != null; text = lines.readLine()) {
              next(text, left, url).ifPresent(action);
            }
            return true;
          };
      if (source.fetch().stream(path + query, limit, gone, reader).isEmpty()) {
        throw new CommandException(Exit.UNAVAILABLE, url + ": not found");
      }
      if (!left.isEmpty()) {
        throw damaged(url, "entry " + left.element().sequence() + " is missing");
      }
    }

    /**
     * Checks a line if it is for the first header in {@code left}, and removes that header. Any
     * other line is skipped, such as one that a retry has fetched again.
     */
    private static Optional<Item> next(String text, Deque<Entry> left, String url) {
      try {
        Line line = Json.read(text, Line.class);
        boolean isNext = !left.isEmpty() && left.element().sequence() == line.sequence();
        return isNext ? Optional.of(item(left.remove(), line, url)) : Optional.empty();
      } catch (IllegalArgumentException e) {
        throw damaged(url, e.getMessage());
      }
    }

    private static CommandException damaged(String url, @Nullable String reason) {
      return new CommandException(
          Exit.UNAVAILABLE, url + ": the response is incomplete or damaged: " + reason);
    }

    private static Item item(Entry header, Line line, String url) {
      String absent = line.absent();
      if (absent != null) {
        return new Item(
            header,
            switch (absent) {
              case "erased" -> Gap.ERASED;
              case "expired" -> Gap.EXPIRED;
              default -> Gap.LOST;
            });
      }
      byte[] prefix = Base64.getDecoder().decode(Json.required(line.prefix(), "prefix"));
      byte[] payload = Base64.getDecoder().decode(Json.required(line.payload(), "payload"));
      try {
        return new Item(
            new Entry(header.stamp(), header.header(), new EntryBody(prefix, payload)), null);
      } catch (IllegalArgumentException e) {
        throw mismatch(header, url);
      }
    }
  }

  /** Any log in an archive. */
  record InArchive(ArchiveSource archive) implements Bodies {
    @Override
    public void of(
        Tile bundle, List<StreamPattern> streams, List<Entry> headers, Consumer<Item> action) {
      Map<String, Map<Long, BodyObject.Item>> objects = new HashMap<>();
      for (Entry header : headers) {
        var stored = objects.computeIfAbsent(Layout.body(header), archive::bodies);
        action.accept(item(header, stored.get(header.sequence())));
      }
    }

    private static Item item(Entry header, BodyObject.@Nullable Item stored) {
      if (stored == null) {
        return new Item(header, Gap.NOT_STORED);
      }
      Entry whole =
          stored
              .complete(header)
              .filter(entry -> !entry.isArchived())
              .orElseThrow(() -> mismatch(header, Layout.body(header)));
      Absence absence = whole.absence();
      if (absence == null) {
        return new Item(whole, null);
      }
      return new Item(
          header,
          switch (absence.cause()) {
            case ERASED -> Gap.ERASED;
            case EXPIRED -> Gap.EXPIRED;
            default -> Gap.LOST;
          });
    }
  }
}
