package io.parley.cli;

import io.parley.archive.ArchiveException;
import io.parley.archive.ObjectStore;
import io.parley.archive.format.BodyObject;
import io.parley.archive.format.Layout;
import io.parley.cli.support.CommandException;
import io.parley.cli.support.Exit;
import io.parley.crdt.Origin;
import io.parley.tlog.VerificationException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Reads an archive for an audit, and never writes to it. Nothing that it returns is verified.
 * Thread-safe.
 */
record ArchiveSource(ObjectStore objects) {
  /** Takes one request for each folder at the top, and skips those that are not logs. */
  List<LogSource> logs() {
    Set<String> folders = new TreeSet<>();
    for (Optional<String> next = first("", ""); next.isPresent(); ) {
      String after = next.get();
      if (after.contains("/")) {
        String folder = after.substring(0, after.indexOf('/'));
        folders.add(folder);
        // Skip the rest of the folder, as ~ is the greatest character of a key. The maximum ensures
        // progress even if a key in the folder begins with ~.
        after = Collections.max(List.of(after, folder + "/~"));
      }
      next = first("", after);
    }
    return folders.stream().filter(ArchiveSource::isOrigin).map(this::log).toList();
  }

  private static boolean isOrigin(String folder) {
    try {
      Origin.parse(folder);
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  private LogSource log(String origin) {
    return new LogSource(
        objects.name() + "/" + origin,
        AuditTarget.nameOf(origin),
        false,
        (path, limit, gone) -> get(origin + "/" + path));
  }

  /** How many entries of a log the archive says have expired; empty if it has deleted no header. */
  Optional<Long> expired(Origin origin) {
    String key = Layout.start(origin);
    Optional<String> text =
        get(key).map(bytes -> new String(bytes, StandardCharsets.US_ASCII).strip());
    if (text.isPresent() && !text.get().matches("[0-9]{1,15}")) {
      throw new VerificationException(key + " is damaged: want a number of entries");
    }
    return text.map(Long::valueOf);
  }

  /** The items of a {@link BodyObject} by their sequence; none if there is no such object. */
  SortedMap<Long, BodyObject.Item> bodies(String key) {
    try {
      return get(key).map(BodyObject::decode).orElseGet(TreeMap::new);
    } catch (IllegalArgumentException e) {
      throw new VerificationException(key + " is damaged: " + e.getMessage());
    }
  }

  Optional<byte[]> get(String key) {
    return call(() -> objects.get(key).map(ObjectStore.Stored::bytes));
  }

  Optional<String> first(String prefix, String after) {
    return call(() -> objects.list(prefix, after, 1).stream().findFirst());
  }

  private static <T> T call(Supplier<T> request) {
    try {
      return request.get();
    } catch (ArchiveException e) {
      throw e.kind() == ArchiveException.Kind.DAMAGED
          ? new VerificationException(e.getMessage())
          : new CommandException(Exit.UNAVAILABLE, e.getMessage(), e);
    }
  }
}
