package io.parley.node.backup;

import io.parley.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.LongConsumer;
import java.util.zip.ZipInputStream;

/**
 * Chooses and verifies the parts that a restore merges. It takes the latest chain whose full backup
 * is intact and early enough, up to the first part that is missing, damaged or too late. It uses
 * only Java's own classes, because the launcher runs it too.
 */
public final class RestorePlan {
  /**
   * A chain that might be restored.
   *
   * @param known the number of its last part according to the series' {@link Position}, or 0 if
   *     that is about another chain. It reveals missing files at the chain's end
   */
  record Candidate(Path full, Instant began, long known) {}

  final Chain chain;

  /** The number of the last part to restore; -1 if there is none. */
  long last = -1;

  /** The total size of the parts to restore. */
  long bytes;

  /** The number of the chain's last part, which may be beyond {@link #last}. */
  final long end;

  /** The latest entry {@code local} among the parts. */
  byte[] local = {};

  /** The chains that follow this one, the oldest first. */
  final List<Candidate> later = new ArrayList<>();

  /** The series that was asked for. The chain may belong to one that it succeeds. */
  final Series chosen;

  private final List<String> faults = new ArrayList<>();
  private Instant time = Instant.EPOCH;

  RestorePlan(Series chosen, Chain chain, long known) {
    this.chosen = chosen;
    this.chain = chain;
    this.end = Math.max(known, chain.lastPart());
  }

  /** Reads a passphrase, or returns an empty one without a file. */
  public static String passphrase(Optional<Path> file) {
    try {
      String text = file.isEmpty() ? "" : TextFile.read(file.get());
      if (file.isPresent() && text.isEmpty()) {
        throw new IllegalArgumentException("the passphrase file " + file.get() + " is empty");
      }
      return text;
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "the backup's passphrase file cannot be read; create it, or correct its path: " + e, e);
    }
  }

  /** Says why a restore fails, and how to accept that. */
  public static String refusal(List<String> faults) {
    return "not everything can be restored: "
        + String.join("; ", faults)
        + ". To accept that, restore with --partial or parley.restore.partial=true";
  }

  /** Whether a folder has a continuous backup. */
  public static boolean exists(Path folder) throws IOException {
    return !Series.names(folder).isEmpty();
  }

  /** Names the folders nearby that have a backup, as a sentence's end. It is empty if none has. */
  public static String nearby(Path folder) {
    return BackupListing.nearby(folder);
  }

  /**
   * The lines that say which times can be restored.
   *
   * @param intact whether every chain was verified, and has no fault
   */
  public record Listing(List<String> lines, boolean intact) {}

  /** Verifies all chains. */
  public static Listing list(Path folder, String passphrase, LongConsumer progress)
      throws IOException {
    return BackupListing.of(folder, passphrase, progress);
  }

  /**
   * Reads all that a restore would.
   *
   * @param node a node's id or a series; empty for the only one
   * @throws IOException with the cause, if nothing can be restored
   */
  public static RestorePlan of(
      Path folder, String node, Optional<Instant> until, String passphrase, LongConsumer progress)
      throws IOException {
    SortedMap<String, Series> all = Series.read(folder, any -> true);
    Series series = BackupListing.choose(folder, all, node);
    List<Candidate> chains = new ArrayList<>();
    series.history(all).forEach(one -> chains.addAll(candidates(one)));
    RestorePlan plan = reachingFurthest(series, chains, until, passphrase, progress);
    // The plan reaches the last file of the newest chain. Without the position, nothing shows
    // whether that file really was the last.
    if (series.end().isEmpty() && plan.last == plan.end && plan.later.isEmpty()) {
      plan.faults.add(
          Position.file(folder, series.name())
              + " is missing or damaged, so later increments may be missing too");
    }
    // The chains of restored nodes count as later ones too, so that their erasures and revocations
    // are applied. Inserting each at the same index reverses them to oldest first.
    for (Series next : series.successors(all)) {
      List<Candidate> newestFirst = candidates(next);
      int at = plan.later.size();
      newestFirst.forEach(one -> plan.later.add(at, one));
      if (!next.hasSuccessor(all) && until.orElse(Instant.MAX).isAfter(series.written())) {
        plan.faults.add(
            "%s was restored before, and that node has written on until %s. To get its writes, choose %s"
                .formatted(series.name(), LocalTimes.format(next.written()), next.name()));
      }
    }
    return plan;
  }

  /** A series' chains: the one in its {@link Position} first, and the others newest first. */
  static List<Candidate> candidates(Series series) {
    return series.chains().stream()
        .map(
            full ->
                new Candidate(
                    full,
                    series.began(full),
                    series
                        .end()
                        .filter(end -> full.endsWith(end.chain()))
                        .map(Position::part)
                        .orElse(0L)))
        .toList();
  }

  /**
   * Returns the plan that comes closest to the requested time.
   *
   * <p>Suppose that chains began on Monday, Tuesday and Wednesday, and Tuesday noon is requested.
   * Wednesday's began too late, and only goes into {@link #later}. Tuesday's is restored up to
   * noon. If its increment of 09:00 is damaged, the plan ends before that, and Monday's chain is
   * not tried. That one is used only if Tuesday's full backup was completed after noon, or is
   * unusable, which the faults then say.
   *
   * @param chains in the order of {@link #candidates}, for the series and then for those it
   *     succeeds
   */
  private static RestorePlan reachingFurthest(
      Series series,
      List<Candidate> chains,
      Optional<Instant> until,
      String passphrase,
      LongConsumer progress)
      throws IOException {
    Instant limit = until.orElse(Instant.MAX);
    List<String> skipped = new ArrayList<>();
    RestorePlan best = null;
    for (Candidate one : chains) {
      // The chains are newest first, except that the one in the series' position leads. So a newer
      // chain can follow it, such as a full backup that was completed just before a crash. Only
      // such a chain can reach further than a plan that a fault has cut short.
      if (one.began().isAfter(limit) || (best != null && !one.began().isAfter(best.time))) {
        continue;
      }
      // Each chain has its own passphrase, so only those that are needed are opened.
      RestorePlan plan = new RestorePlan(series, open(one.full(), passphrase), one.known());
      plan.extend(limit, progress);
      if (plan.last < 0) {
        skipped.addAll(plan.faults);
        continue;
      }
      // The chains that were passed over are the later ones. Inserting each at the front reverses
      // them to oldest first.
      chains.subList(0, chains.indexOf(one)).forEach(newer -> plan.later.add(0, newer));
      best = plan;
      if (plan.faults.isEmpty()) {
        break;
      }
    }
    if (best == null) {
      until.ifPresent(
          time ->
              skipped.add(
                  "no intact full backup is as old as "
                      + LocalTimes.format(time)
                      + ". restore --list shows the times that can be restored"));
      throw new IOException("nothing can be restored: " + String.join("; ", skipped));
    }
    best.faults.addAll(0, skipped);
    return best;
  }

  /** Opens a chain, and fails with advice if the passphrase does not fit. */
  static Chain open(Path full, String passphrase) throws IOException {
    Chain chain = new Chain(full, passphrase);
    Chain.Key key = chain.keyOf(0);
    // If the full backup is unreadable, or the first increment fits although it does not, the cause
    // is damage and not the passphrase. Verifying the chain reports that.
    if (key == Chain.Key.FITS || key == Chain.Key.UNREADABLE || chain.keyOf(1) == Chain.Key.FITS) {
      return chain;
    }
    // With a passphrase, a chain without one is refused too, because anybody could have written it.
    if (key == Chain.Key.PLAIN) {
      throw new IOException(full + " is not encrypted; leave out the passphrase");
    }
    throw new IOException(
        full
            + (passphrase.isEmpty()
                ? " is encrypted; give its passphrase with --passphrase-file or parley.backup.passphrase-file"
                : " was encrypted with another passphrase")
            + ". parley-server keeps it in the file backup-passphrase of its data folder, and nothing can"
            + " be restored without it");
  }

  /**
   * Verifies the parts from the full backup on, and advances {@link #last} over each. It stops
   * before the first part that ends after {@code until}, or that is missing or damaged, which it
   * adds to the faults. Call it once for a new plan.
   */
  void extend(Instant until, LongConsumer progress) {
    FileReads reads = FileReads.cached();
    try {
      for (long part = 0; part <= end; part++) {
        Instant reached = chain.verify(chain.file(part), part, reads, progress);
        if (reached.isAfter(until)) {
          return;
        }
        try (ZipInputStream zip = chain.read(part, count -> {})) {
          if (Objects.requireNonNull(zip.getNextEntry()).getName().equals("local")) {
            local = zip.readAllBytes();
          }
        }
        bytes += Files.size(chain.file(part));
        time = reached;
        last = part;
      }
    } catch (IOException e) {
      faults.add(e.getMessage() + describeLoss());
    }
  }

  /**
   * Returns the end of a fault's message, which says how many increments are lost and how far the
   * backup went. The position tells that time. Failing that, the last part's trailer does, unless
   * that part is the faulty one.
   */
  private String describeLoss() {
    long count = end - Math.max(0, last);
    Optional<Instant> went =
        chosen
            .end()
            .filter(position -> position.chain().equals(chain.name))
            .map(Position::time)
            .or(() -> chain.claimedTime(end).filter(any -> end > last + 1));
    return (last < 0 ? ", so it is skipped with its %d increment%s" : ", so %d increment%s skipped")
            .formatted(count, last < 0 ? (count == 1 ? "" : "s") : (count == 1 ? " is" : "s are"))
        + went.map(time -> ". The backup went up to " + LocalTimes.format(time)).orElse("");
  }

  public String series() {
    return chosen.name();
  }

  public String node() {
    return Series.node(chosen.name());
  }

  /** The time of the last part. */
  public Instant time() {
    return time;
  }

  /** What keeps it from reaching the time that was asked for, such as a damaged file. */
  public List<String> faults() {
    return faults;
  }

  public NodeFiles files() throws IOException {
    return NodeFiles.read(new DataInputStream(new ByteArrayInputStream(local)));
  }

  /** Names the backup and its time for a person. */
  public String describe() {
    return "the backup %s, up to %s".formatted(series(), LocalTimes.format(time));
  }

  /** A database whose restore was interrupted has this text, so it must not change. */
  @Override
  public String toString() {
    return "%s and %d increment%s, up to %s"
        .formatted(chain.name, last, last == 1 ? "" : "s", time);
  }
}
