package io.parley.node.backup;

import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All chains of one database in a folder. Its name is the node's id and a random id.
 *
 * <p>A restored node begins a series of its own, because its original may still run. The file
 * {@code SERIES.parent} names the series that was restored, and that one's last write until then.
 * While the parent gets no later write, the new series <b>succeeds</b> it, and the two count as one
 * history. Otherwise two nodes are alive, and a restore must be told which one is meant.
 *
 * @param fulls the newest first, as far as their names tell
 * @param end empty if {@code SERIES.latest} is missing or damaged
 */
record Series(
    Path folder, String name, List<Path> fulls, Optional<Position> end, Optional<Parent> parent) {
  private static final Pattern FILE =
      Pattern.compile("(.+-[0-9a-f]{8})(-\\d{8}T[\\d.]+Z\\.full|\\.latest)");

  /** The series that was restored, and its last write before the restore. */
  record Parent(String series, Instant written) {
    static Optional<Parent> parse(String text) {
      String[] words = text.strip().split(" ", 2);
      try {
        return words.length < 2
            ? Optional.empty()
            : Optional.of(new Parent(words[0], Instant.parse(words[1])));
      } catch (DateTimeParseException e) {
        return Optional.empty();
      }
    }

    static Optional<Parent> read(Path folder, String series) {
      try {
        return parse(Files.readString(file(folder, series)));
      } catch (IOException e) {
        return Optional.empty();
      }
    }

    static Path file(Path folder, String series) {
      return folder.resolve(series + ".parent");
    }

    String text() {
      return series + " " + written;
    }
  }

  /** The full backups by their series, the newest first. It opens no file. */
  static SortedMap<String, List<Path>> names(Path folder) throws IOException {
    String[] names = folder.toFile().list();
    if (names == null) {
      throw new IOException(
          folder
              + (Files.notExists(folder)
                  ? " does not exist; is its disk mounted?"
                  : " is not a folder that this user may read"));
    }
    Arrays.sort(names, Comparator.reverseOrder());
    SortedMap<String, List<Path>> all = new TreeMap<>();
    for (String name : names) {
      Matcher file = FILE.matcher(name);
      if (file.matches()) {
        List<Path> fulls = all.computeIfAbsent(file.group(1), any -> new ArrayList<>());
        if (name.endsWith(Chain.FULL)) {
          fulls.add(folder.resolve(name));
        }
      }
    }
    return all;
  }

  /** Reads the series whose names are wanted. */
  static SortedMap<String, Series> read(Path folder, Predicate<String> wanted) throws IOException {
    SortedMap<String, Series> all = new TreeMap<>();
    names(folder)
        .forEach(
            (name, fulls) -> {
              if (wanted.test(name)) {
                Optional<Position> end = Position.read(Position.file(folder, name));
                all.put(name, new Series(folder, name, fulls, end, Parent.read(folder, name)));
              }
            });
    return all;
  }

  static String node(String series) {
    return series.substring(0, series.lastIndexOf('-'));
  }

  BackupFolder files() {
    return BackupFolder.of(folder, name, Chain.FULL);
  }

  /** The full backups, the current one first. That one may be missing. */
  List<Path> chains() {
    List<Path> all = new ArrayList<>(fulls);
    // A wrong clock may have given an older chain a later name.
    end.map(last -> folder.resolve(last.chain()))
        .ifPresent(
            current -> {
              all.remove(current);
              all.add(0, current);
            });
    return all;
  }

  /** When one of its full backups began. */
  Instant began(Path full) {
    return files().taken(String.valueOf(full.getFileName()));
  }

  /** The last time at which its node is known to have written to it. */
  Instant written() {
    return end.map(Position::time)
        .or(() -> fulls.stream().findFirst().map(this::began))
        .orElse(Instant.EPOCH);
  }

  boolean isChildOf(String other) {
    return parent.filter(one -> one.series().equals(other)).isPresent();
  }

  boolean succeeds(Series other) {
    return isChildOf(other.name) && !other.written().isAfter(parent.orElseThrow().written());
  }

  boolean hasSuccessor(Map<String, Series> all) {
    return all.values().stream().anyMatch(one -> one.succeeds(this));
  }

  /** This series and those that it succeeds, the newest first. */
  List<Series> history(Map<String, Series> all) {
    List<Series> history = new ArrayList<>();
    Optional<Series> next = Optional.of(this);
    while (next.isPresent() && !history.contains(next.get())) {
      Series one = next.get();
      history.add(one);
      next = one.parent.map(link -> all.get(link.series())).filter(one::succeeds);
    }
    return history;
  }

  /** The series that succeed this one, also indirectly. */
  List<Series> successors(Map<String, Series> all) {
    return all.values().stream()
        .filter(one -> !one.equals(this) && one.history(all).contains(this))
        .sorted(Comparator.comparing(Series::written))
        .toList();
  }
}
