package io.parley.node.backup;

import io.parley.persistence.h2.BackupFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Watches the other {@link Series} with this node's id in its backup folder. One thread may touch
 * the folder, and any thread may read the results.
 *
 * <p>The series that this node was restored from are <b>inherited</b>, and its schedule deletes
 * them like its own older chains. It deletes no other series, because that may be all that is left
 * of a lost disk. But no erasure reaches such a series either, so a warning names it.
 *
 * <p>Nodes of separate clusters, such as two shops, may have the same id and share a folder. The
 * series of such a neighbour must not be reported as a former disk's. So a series counts as a
 * former disk's only if it has had no write since this database began its own. An idle neighbour
 * would look like that too, which is why every node writes an increment when it sees a new series.
 */
final class OtherSeries {
  private final Path folder;

  /** The name of this node's own series. */
  private final String own;

  private final Optional<Series.Parent> parent;
  private final Instant since;

  /** The names of the other series at the last {@link #look}. */
  private Set<String> names = Set.of();

  /** The series that this node's own {@linkplain Series#succeeds succeeds}, the newest first. */
  private volatile List<Series> inherited = List.of();

  private volatile List<String> warnings = List.of();

  /**
   * Creates a watcher that knows no series before the first {@link #look}.
   *
   * @param parent the series that this database was restored from, if any
   * @param since when this database began its series
   */
  OtherSeries(Path folder, String own, Optional<Series.Parent> parent, Instant since) {
    this.folder = folder;
    this.own = own;
    this.parent = parent;
    this.since = since;
  }

  /** Tells restores what this node was restored from. Call it before a full backup. */
  void writeParent() throws IOException {
    if (parent.isPresent() && !parent.equals(Series.Parent.read(folder, own))) {
      BackupFolder.replace(
          Series.Parent.file(folder, own), draft -> Files.writeString(draft, parent.get().text()));
    }
  }

  /**
   * Returns whether a series has appeared.
   *
   * @param thorough whether to read the series again even if their names are the same
   */
  boolean look(boolean thorough) throws IOException {
    Set<String> now =
        Series.names(folder).keySet().stream().filter(this::isOther).collect(Collectors.toSet());
    boolean appeared = !names.containsAll(now);
    if (thorough || !names.equals(now)) {
      review(Series.read(folder, this::isOther));
    }
    names = now;
    return appeared;
  }

  private boolean isOther(String series) {
    return !series.equals(own) && Series.node(series).equals(Series.node(own));
  }

  private void review(SortedMap<String, Series> all) {
    // This node's own series is not among them, so a stand-in with its name and parent begins the
    // history. The rest of that history is inherited.
    List<Series> history =
        new Series(folder, own, List.of(), Optional.empty(), parent).history(all);
    List<String> found = new ArrayList<>();
    for (Series one : all.values()) {
      // A series that has a successor needs no warning of its own, because the command in the
      // successor's warning deletes both.
      if (!history.contains(one) && !one.hasSuccessor(all)) {
        describe(one).ifPresent(text -> found.add(text + removalAdvice(one, history, all)));
      }
    }
    inherited = List.copyOf(history.subList(1, history.size()));
    warnings = List.copyOf(found);
  }

  /**
   * Says what a series is that this node has not inherited. It may be the original of this node,
   * which still runs, a node that was restored from this one, or a former disk. The result is empty
   * for a live neighbour, which has written since this database began its series.
   */
  private Optional<String> describe(Series one) {
    String last = LocalTimes.format(one.written());
    if (parent.filter(link -> link.series().equals(one.name())).isPresent()) {
      return Optional.of(
          ("this node was restored from %s, whose node went on writing until %s. The two have the"
                  + " same keys, so stop one, and use restore --copy for a test")
              .formatted(one.name(), last));
    }
    if (one.isChildOf(own)) {
      return Optional.of(
          ("%s is of a node that was restored from this one's backup, and has the same keys. Stop"
                  + " one of the two, and use restore --copy for a test")
              .formatted(one.name()));
    }
    return Optional.of(
            ("%1$s has the backups of a former disk, which end at %2$s. If this node should have that"
                    + " data, stop it, and restore with --replace --node %1$s")
                .formatted(one.name(), last))
        .filter(text -> !one.written().isAfter(since));
  }

  /**
   * Returns the end of a warning: a shell command that deletes a series and those that it succeeds,
   * except for the {@code kept} ones. The paths are in single quotes, with any quote in them
   * escaped.
   */
  private String removalAdvice(Series one, List<Series> kept, Map<String, Series> all) {
    return one.history(all).stream()
        .filter(series -> !kept.contains(series))
        .map(series -> "'" + folder.resolve(series.name()).toString().replace("'", "'\\''") + "'*")
        .collect(
            Collectors.joining(
                " ",
                ". No schedule deletes those backups, and no erasure reaches them. Once nobody"
                    + " needs them, run: rm -r ",
                ""));
  }

  /** Returns a warning for each series that keeps erased data until somebody deletes it. */
  List<String> warnings() {
    return warnings;
  }

  /** The inherited full backups, and when each began. */
  Map<Path, Instant> inherited() {
    Map<Path, Instant> all = new HashMap<>();
    inherited.forEach(one -> one.fulls().forEach(full -> all.put(full, one.began(full))));
    return all;
  }

  /** Deletes all but the newest {@code keep} inherited chains, counted across their series. */
  void prune(int keep) throws IOException {
    var unused = look(true);
    int left = keep;
    for (Series one : inherited) {
      // No backup is older than the epoch, so none is spared as the last one of a former disk.
      var ignored = one.files().prune(left, Instant.EPOCH, one.written());
      // The series has just lost all its chains, so its two small files go too.
      if (left == 0) {
        Files.deleteIfExists(Position.file(folder, one.name()));
        Files.deleteIfExists(Series.Parent.file(folder, one.name()));
      }
      left = Math.max(0, left - one.fulls().size());
    }
    // Reading the folder again removes the deleted chains from the results.
    unused = look(true);
  }
}
