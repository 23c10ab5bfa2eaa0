package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.archive.ObjectStore;
import io.parley.archive.store.FolderStore;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.ConnectionOptions;
import io.parley.cli.support.Exit;
import io.parley.cli.support.Http;
import io.parley.cli.support.Json;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The logs that the URL argument of {@code audit} or {@code recompute} stands for: all logs of a
 * node or an archive, or a single log.
 *
 * @param whole whether these are all the logs of a node or an archive
 * @param unsigned how many entries the node reports beyond its heads
 */
record AuditTarget(
    List<LogSource> logs, boolean whole, long unsigned, @Nullable ArchiveSource archive) {
  private static final Pattern ONE_LOG = Pattern.compile(".*/api/v1/tlog/([^/]+)");

  /** People give the URL of the page, of the API or of the list. */
  private static final Pattern NODE =
      Pattern.compile("(.*?://[^/]+.*?)(/parley(?:/api|/index\\.html)?|/api/v1(?:/tlog)?)");

  private static final int MAX_PAGE_BYTES = 16 << 20;

  private record Page(@Nullable List<Item> items, @Nullable String next) {}

  private record Item(@Nullable String origin, long unsigned) {}

  /**
   * Finds out what a folder or URL holds. If nothing is found there, the result is usually a single
   * log that does not exist, which the caller then reports.
   *
   * @param connection is called only for a URL
   */
  static AuditTarget of(String argument, Supplier<Http> connection) {
    if (argument.startsWith("file:") || !argument.contains("://")) {
      Path folder = folder(argument).toAbsolutePath().normalize();
      LogSource log = LogSource.in(folder);
      return log.exists() ? one(log) : archiveIn(new FolderStore(folder)).orElse(one(log));
    }
    // The URL of a log's head, which the format calls "checkpoint", stands for the log. The
    // lookbehind spares a host of that name.
    String url =
        ConnectionOptions.url(argument).toString().replaceFirst("((?<!/)/checkpoint)?/*$", "");
    Http http = connection.get();
    Matcher log = ONE_LOG.matcher(url);
    if (log.matches()) {
      return one(LogSource.at(http, url, nameOf(URLDecoder.decode(log.group(1), UTF_8))));
    }
    Matcher node = NODE.matcher(url);
    // The URL ends in /api/v1, so what comes before is the application's root, whatever its name.
    if (node.matches() && node.group(2).startsWith("/api")) {
      String list = node.group(1) + "/api/v1/tlog";
      return list(http, list)
          .orElseThrow(
              () -> new CommandException(Exit.UNAVAILABLE, list + ": not found; check the URL"));
    }
    // Any other URL is either a log of its own, or a server with Parley at /parley.
    LogSource plain = LogSource.at(http, url, null);
    if (!node.matches() && plain.exists()) {
      return one(plain);
    }
    return list(http, (node.matches() ? node.group(1) : url) + "/parley/api/v1/tlog")
        .orElse(one(plain));
  }

  static AuditTarget of(ObjectStore bucket) {
    return archiveIn(bucket)
        .orElseThrow(
            () ->
                new CommandException(
                    Exit.UNAVAILABLE,
                    "found no log in %s; want the nodes' parley.archive.url"
                        .formatted(bucket.name())));
  }

  private static Optional<AuditTarget> archiveIn(ObjectStore objects) {
    ArchiveSource archive = new ArchiveSource(objects);
    List<LogSource> logs = archive.logs();
    return logs.isEmpty() ? Optional.empty() : Optional.of(new AuditTarget(logs, true, 0, archive));
  }

  /** Whether a log has a name that Parley gives, and so holds Parley's entries. */
  static boolean isParleys(String name) {
    return name.matches("parley/[^/]+~[0-9a-f]{16}");
  }

  /** Whether a log that was last read at {@code location} should be here. */
  boolean shouldHave(String name, String location) {
    return whole
        ? isParleys(name)
        : name.equals(logs.get(0).name()) || location.equals(logs.get(0).location());
  }

  static String nameOf(String origin) {
    return "parley/" + origin;
  }

  private static AuditTarget one(LogSource log) {
    return new AuditTarget(List.of(log), false, 0, null);
  }

  private static Path folder(String argument) {
    String problem =
        argument + ": not a folder, and not a URL that starts with http://, https:// or s3://";
    try {
      Path folder =
          argument.startsWith("file:") ? Path.of(URI.create(argument)) : Path.of(argument);
      if (!Files.isDirectory(folder)) {
        throw CommandException.usage(problem);
      }
      return folder;
    } catch (IllegalArgumentException e) {
      throw new CommandException(Exit.USAGE, problem, e);
    }
  }

  /** Reads all pages of a node's list of logs. The result is empty if the URL is not found. */
  private static Optional<AuditTarget> list(Http http, String url) {
    List<LogSource> logs = new ArrayList<>();
    Set<String> origins = new HashSet<>();
    long unsigned = 0;
    String query = "";
    try {
      while (true) {
        Optional<byte[]> body = http.get(URI.create(url + query), MAX_PAGE_BYTES);
        if (body.isEmpty()) {
          return Optional.empty();
        }
        Page page = Json.read(new String(body.get(), UTF_8), Page.class);
        List<Item> items = Json.required(page.items(), "items");
        for (Item item : items) {
          String origin = Json.required(Json.required(item, "an item").origin(), "origin");
          if (!isParleys(nameOf(origin)) || !origins.add(origin)) {
            throw new IllegalArgumentException("the origin " + origin + " is invalid or repeated");
          }
          unsigned += item.unsigned();
          logs.add(LogSource.at(http, url + "/" + encoded(origin), nameOf(origin)));
        }
        String next = page.next();
        if (next == null || items.isEmpty()) {
          return Optional.of(new AuditTarget(logs, true, unsigned, null));
        }
        query = "?after=" + encoded(next);
      }
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          Exit.UNAVAILABLE, url + ": not a list of logs: " + e.getMessage(), e);
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8).replace("%7E", "~");
  }
}
