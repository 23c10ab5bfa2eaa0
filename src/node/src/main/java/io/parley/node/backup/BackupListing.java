package io.parley.node.backup;

import io.parley.crdt.VersionVector;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the backups in a folder for a person, and chooses the {@link Series} to restore. */
final class BackupListing {
  /** Matches the name of a full backup (.full) or of a copy of an H2 database (.mv.db). */
  private static final String ANY_BACKUP = ".+-\\d{8}T[\\d.]+Z\\.(full|mv\\.db)";

  private BackupListing() {}

  /**
   * Finds the series that the user means. {@code node} is a series' name, or a node's id, which
   * means that node's latest series. It may be empty if the folder has only one latest series.
   */
  static Series choose(Path folder, Map<String, Series> all, String node) throws IOException {
    if (all.containsKey(node)) {
      return all.get(node);
    }
    List<Series> latest = latest(all);
    List<Series> fitting =
        latest.stream()
            .filter(one -> node.isEmpty() || Series.node(one.name()).equals(node))
            .toList();
    if (fitting.size() == 1) {
      return fitting.get(0);
    }
    throw new IOException(
        folder
            + (all.isEmpty()
                ? " has no continuous backup" + nearby(folder)
                : latest.stream()
                    .map(BackupListing::title)
                    .collect(
                        Collectors.joining(
                            ", ",
                            " has the backups ",
                            "; choose one with --node or parley.restore.node"))));
  }

  /** Returns the series that no restored node has continued; see {@link Series#succeeds}. */
  private static List<Series> latest(Map<String, Series> all) {
    return all.values().stream().filter(one -> !one.hasSuccessor(all)).toList();
  }

  /** Formats a series as "NAME (7 writes up to TIME, restored from PARENT)", as far as known. */
  private static String title(Series series) {
    return Stream.concat(
            series
                .end()
                .map(
                    end ->
                        "%d writes up to %s"
                            .formatted(
                                VersionVector.EMPTY.lacks(end.version()),
                                LocalTimes.format(end.time())))
                .stream(),
            series.parent().map(parent -> "restored from " + parent.series()).stream())
        .reduce((one, other) -> one + ", " + other)
        .map(facts -> series.name() + " (" + facts + ")")
        .orElse(series.name());
  }

  /**
   * Verifies all chains. Returns a title for each latest series, followed by an indented line for
   * each chain of that series and of those that it succeeds.
   */
  static RestorePlan.Listing of(Path folder, String passphrase, LongConsumer progress)
      throws IOException {
    Map<String, Series> all = Series.read(folder, any -> true);
    List<String> lines = new ArrayList<>();
    boolean intact = true;
    for (Series latest : latest(all)) {
      lines.add(title(latest));
      for (Series series : latest.history(all)) {
        for (RestorePlan.Candidate one : RestorePlan.candidates(series)) {
          Times times = times(series, one, passphrase, progress);
          lines.add("  " + times.text());
          intact &= times.intact();
        }
      }
    }
    return new RestorePlan.Listing(lines, intact);
  }

  private record Times(String text, boolean intact) {}

  /** Says which span of time one chain can restore, and names its faults. */
  private static Times times(
      Series series, RestorePlan.Candidate one, String passphrase, LongConsumer progress) {
    Chain chain;
    try {
      chain = RestorePlan.open(one.full(), passphrase);
    } catch (IOException e) {
      // The passphrase does not fit, so nothing can be verified. The times of the parts are not
      // encrypted, and can still be shown.
      chain = new Chain(one.full(), "");
      return new Times(
          range(chain, one, chain.claimedTime(chain.lastPart()).orElse(one.began()))
              + (chain.keyOf(0) == Chain.Key.PLAIN
                  ? ", not checked: it has no passphrase"
                  : ", not checked: it needs "
                      + (passphrase.isEmpty() ? "its" : "another")
                      + " passphrase"),
          false);
    }
    RestorePlan plan = new RestorePlan(series, chain, one.known());
    plan.extend(Instant.MAX, progress);
    String text =
        Stream.concat(
                Stream.of(plan.last < 0 ? "nothing" : range(chain, one, plan.time())),
                plan.faults().stream())
            .collect(Collectors.joining(": "));
    return new Times(text, plan.last >= 0 && plan.faults().isEmpty());
  }

  private static String range(Chain chain, RestorePlan.Candidate one, Instant end) {
    return "%s to %s"
        .formatted(
            LocalTimes.format(chain.claimedTime(0).orElse(one.began())), LocalTimes.format(end));
  }

  /**
   * Suggests folders with backups, one level up and two down, for a user who named the wrong one.
   */
  static String nearby(Path folder) {
    File given = folder.toAbsolutePath().toFile();
    List<File> below = folders(given).toList();
    return Stream.of(
            Stream.ofNullable(given.getParentFile()),
            below.stream(),
            below.stream().flatMap(BackupListing::folders))
        .flatMap(some -> some)
        .filter(
            one ->
                Stream.ofNullable(one.list())
                    .flatMap(Stream::of)
                    .anyMatch(name -> name.matches(ANY_BACKUP)))
        .map(File::toString)
        .sorted()
        .reduce((one, other) -> one + " or " + other)
        .map(found -> "; name the folder " + found)
        .orElse("");
  }

  private static Stream<File> folders(File parent) {
    return Stream.ofNullable(parent.listFiles(File::isDirectory)).flatMap(Stream::of);
  }
}
