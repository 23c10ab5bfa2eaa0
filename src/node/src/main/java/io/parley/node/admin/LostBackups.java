package io.parley.node.admin;

import io.parley.persistence.h2.BackupFolder;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Notices the backups that leave the folder without the schedule having deleted them, and remembers
 * them until they return or somebody accepts their loss. Thread-safe.
 *
 * <p>Disks may take turns. A folder that has none of the known backups, but others of this
 * database, is another disk of that rotation, and nothing is lost. An empty folder may be a mount
 * point between two disks, so its loss is settled only when a new backup is written to it.
 */
@NullMarked
final class LostBackups {
  private static final System.Logger LOG = System.getLogger(Backups.class.getName());
  private static final String INCREMENTS = "+";

  /** How many names of each kind are stored, so that they fit into one setting. */
  private static final int MAX_STORED = 150;

  private final Optional<Backups.Source> source;
  private final String folder;

  /** Stands for the folder and the series. The known backups of another place are not missed. */
  private final String place;

  private final SortedSet<String> known = new TreeSet<>();
  private final SortedSet<String> lost = new TreeSet<>();
  private boolean empty;
  private String stored;
  private volatile @Nullable String description;

  LostBackups(Optional<BackupFolder> folder, Optional<Backups.Source> source) {
    this.source = source;
    this.folder = folder.map(one -> one.path().toString()).orElse("its folder");
    this.place =
        Integer.toHexString(
            folder.map(one -> one.path() + one.name(Instant.EPOCH)).orElse("").hashCode());
    this.stored = source.map(Backups.Source::remembered).orElse("");
    String[] lines = stored.split("\n", -1);
    if (lines.length == 3) {
      known.addAll(lines[0].equals(place) ? names(lines[1]) : List.of());
      lost.addAll(names(lines[2]));
    }
    this.description = description(lost, this.folder);
  }

  /** Names a full backup. */
  static String full(Instant taken) {
    return Long.toString(taken.toEpochMilli(), Character.MAX_RADIX);
  }

  /** Names the folder of a full backup's increments. */
  static String increments(Instant taken) {
    return full(taken) + INCREMENTS;
  }

  /** Takes what the folder has now. */
  synchronized void compare(Set<String> present) {
    empty = present.isEmpty();
    if (!empty) {
      if (!Collections.disjoint(known, present)) {
        lost.addAll(known);
      }
      lost.removeAll(present);
      known.clear();
      known.addAll(present);
    }
    update();
  }

  /** Call it before a backup is written, which would make an emptied folder look like another. */
  synchronized void settle() {
    if (empty) {
      lost.addAll(known);
      known.clear();
      update();
    }
  }

  /**
   * Call it after a backup is written. It forgets the known backups until the next {@link
   * #compare}, so that those which the schedule deletes are not missed, even after a crash.
   */
  synchronized void beforePruning(Set<String> present) {
    lost.addAll(known);
    lost.removeAll(present);
    known.clear();
    update();
  }

  synchronized void accept() {
    List<String> rest = empty ? List.of() : List.copyOf(known);
    store(rest, List.of());
    known.retainAll(rest);
    lost.clear();
    description = null;
  }

  Optional<String> describe() {
    return Optional.ofNullable(description);
  }

  private void update() {
    SortedSet<String> gone = new TreeSet<>(lost);
    gone.addAll(empty ? known : Set.of());
    description = description(gone, folder);
    try {
      store(List.copyOf(known), List.copyOf(lost));
    } catch (RuntimeException e) {
      // A database that takes no writes must still be backed up. The next listing tries again.
      LOG.log(Level.DEBUG, "Cannot store the list of backups", e);
    }
  }

  private void store(List<String> present, List<String> gone) {
    String text =
        present.isEmpty() && gone.isEmpty() ? "" : place + "\n" + line(present) + "\n" + line(gone);
    if (!text.equals(stored)) {
      source.orElseThrow().remember(text);
      stored = text;
    }
  }

  /** Of too many names, the oldest and the newest one are enough to notice and to date a loss. */
  private static String line(List<String> names) {
    return names.size() <= MAX_STORED
        ? String.join(" ", names)
        : String.join(" ", names.subList(0, MAX_STORED - 1)) + " " + names.get(names.size() - 1);
  }

  private static List<String> names(String line) {
    return Stream.of(line.split(" ")).filter(name -> !name.isEmpty()).toList();
  }

  private static @Nullable String description(Set<String> gone, String folder) {
    List<Instant> times =
        gone.stream()
            .map(name -> Long.parseLong(name.replace(INCREMENTS, ""), Character.MAX_RADIX))
            .map(Instant::ofEpochMilli)
            .distinct()
            .sorted()
            .toList();
    if (times.isEmpty()) {
      return null;
    }
    Instant first = times.get(0).truncatedTo(ChronoUnit.SECONDS);
    Instant last = times.get(times.size() - 1).truncatedTo(ChronoUnit.SECONDS);
    return times.size() == 1
        ? "files of the backup of %s are gone from %s, so its times cannot be restored"
            .formatted(first, folder)
        : "files of %d backups, begun from %s to %s, are gone from %s, so their times cannot be restored"
            .formatted(times.size(), first, last, folder);
  }
}
