package io.parley.node.backup;

import io.parley.crdt.VersionVector;
import io.parley.persistence.h2.BackupFolder;
import io.parley.text.TextFile;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.ZipInputStream;

/**
 * Chooses and verifies the parts that a restore merges. It takes the latest chain whose full backup
 * is intact and early enough, up to the first part that is missing, damaged or too late. It uses
 * only Java's own classes, because the launcher runs it too.
 */
public final class RestorePlan {
  private static final Pattern FULL = Pattern.compile("(.+-[0-9a-f]{8})-\\d{8}T[\\d.]+Z\\.full");

  final Chain chain;

  /** The number of the last part, and the size of all. */
  long last = -1;

  long bytes;

  /** The latest entry {@code local} among the parts. */
  byte[] local = {};

  private final String series;
  private final List<String> faults;
  private Instant time = Instant.EPOCH;

  private RestorePlan(String series, Chain chain, List<String> faults) {
    this.series = series;
    this.chain = chain;
    this.faults = faults;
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
      throw new IllegalArgumentException("the passphrase file cannot be read: " + e, e);
    }
  }

  /** The full backups in a folder by their series, the newest first. */
  public static SortedMap<String, List<Path>> list(Path folder) throws IOException {
    String[] names = folder.toFile().list();
    if (names == null) {
      throw new IOException(folder + " is not a folder that this user may read");
    }
    Arrays.sort(names, Comparator.reverseOrder());
    SortedMap<String, List<Path>> all = new TreeMap<>();
    for (String name : names) {
      Matcher full = FULL.matcher(name);
      if (full.matches()) {
        all.computeIfAbsent(full.group(1), any -> new ArrayList<>()).add(folder.resolve(name));
      } else if (name.matches(".+-[0-9a-f]{8}\\.latest")) {
        all.putIfAbsent(name.substring(0, name.lastIndexOf('.')), new ArrayList<>());
      }
    }
    return all;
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
    SortedMap<String, List<Path>> all = list(folder);
    String series = choose(folder, all.keySet(), node);
    List<Path> fulls = all.getOrDefault(series, new ArrayList<>());
    List<String> faults = new ArrayList<>();
    Position end = Position.read(Position.file(folder, series)).orElse(null);
    if (end == null) {
      faults.add(
          Position.file(folder, series)
              + " is missing or damaged, so later increments may be missing too");
    } else {
      // A wrong clock may have given an older chain a later name.
      fulls.remove(folder.resolve(end.chain()));
      fulls.add(0, folder.resolve(end.chain()));
    }
    for (Path full : fulls) {
      // A later chain may have another passphrase.
      if (until.isPresent()
          && BackupFolder.of(folder, series, Chain.FULL)
                  .name(until.get())
                  .compareTo(String.valueOf(full.getFileName()))
              < 0) {
        continue;
      }
      Chain chain = open(full, passphrase);
      long known = end != null && end.chain().equals(chain.name) ? end.part() : 0;
      RestorePlan plan = new RestorePlan(series, chain, faults);
      try {
        plan.extend(Math.max(known, chain.lastPart()), until.orElse(Instant.MAX), progress);
      } catch (IOException e) {
        faults.add(String.valueOf(e.getMessage()));
      }
      if (plan.last >= 0) {
        return plan;
      }
    }
    until.ifPresent(time -> faults.add("no intact full backup is as old as " + time));
    throw new IOException("nothing can be restored: " + String.join("; ", faults));
  }

  private static String choose(Path folder, Set<String> all, String node) throws IOException {
    List<String> fitting =
        all.stream()
            .filter(one -> node.isEmpty() || one.equals(node) || node(one).equals(node))
            .toList();
    if (fitting.size() == 1) {
      return fitting.get(0);
    }
    StringJoiner found = new StringJoiner(", ");
    for (String one : all) {
      found.add(
          one
              + Position.read(Position.file(folder, one))
                  .map(
                      end ->
                          " (%d writes up to %s)"
                              .formatted(VersionVector.EMPTY.lacks(end.version()), end.time()))
                  .orElse(""));
    }
    throw new IOException(
        folder
            + (all.isEmpty()
                ? " has no continuous backup"
                : " has the backups " + found + "; choose one with --node or parley.restore.node"));
  }

  private static Chain open(Path full, String passphrase) throws IOException {
    // With a passphrase, a chain without one is refused too, because anybody could have written it.
    Chain chain = new Chain(full, passphrase);
    if (!chain.fitsPassphrase(0).orElse(true) && !chain.fitsPassphrase(1).orElse(false)) {
      throw new IOException(
          full
              + (passphrase.isEmpty()
                  ? " is encrypted or damaged; give --passphrase-file or parley.backup.passphrase-file"
                  : " was not written with this passphrase, or is damaged"));
    }
    return chain;
  }

  private void extend(long end, Instant until, LongConsumer progress) throws IOException {
    for (long part = 0; part <= end; part++) {
      Instant reached = chain.verify(chain.file(part), part, progress);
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
  }

  public String series() {
    return series;
  }

  public String node() {
    return node(series);
  }

  private static String node(String series) {
    return series.substring(0, series.lastIndexOf('-'));
  }

  /** The time of the last part. */
  public Instant time() {
    return time;
  }

  /** The missing and damaged files that keep it from reaching a later time. */
  public List<String> faults() {
    return faults;
  }

  public NodeFiles files() throws IOException {
    return NodeFiles.read(new DataInputStream(new ByteArrayInputStream(local)));
  }

  @Override
  public String toString() {
    return "%s and %d increment%s, up to %s"
        .formatted(chain.name, last, last == 1 ? "" : "s", time);
  }
}
