package io.parley.released;

import io.parley.replica.CellKind;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * The commits whose stored data must open, oldest first. Programs are checked only for the {@link
 * #newest}. The files are in {@code src/test/resources/released}.
 */
public enum Released {
  FORMAT_1("c6806ba", 7),
  FORMAT_2("71668e5", 8),
  FORMAT_3("1f7b2f73", 21),
  FORMAT_4("9c5ddad3", 35),
  /** Version 1.0.0. */
  FORMAT_5("66f594f1", 35),
  /** Version 1.1.0. */
  FORMAT_6("0d6a84a8", 35),
  /** Version 1.2.0. */
  FORMAT_7("f4334e2f", 37);

  private final String commit;

  /** The highest tag among its kinds of cell. Each new kind has a higher tag than all before it. */
  private final int lastTag;

  Released(String commit, int lastTag) {
    this.commit = commit;
    this.lastTag = lastTag;
  }

  /** The formats that have a redo log, users and today's digest. */
  public static List<Released> withRedoLog() {
    return since(FORMAT_2);
  }

  /**
   * The formats that come with an export, a backup, and the files of the command and the client.
   */
  public static List<Released> withCommandLine() {
    return since(FORMAT_3);
  }

  /** The releases that have views, statements and sinks. */
  public static List<Released> withViews() {
    return since(FORMAT_4);
  }

  /** The formats that come with both ends of a site link. */
  public static List<Released> withSites() {
    return since(FORMAT_4);
  }

  /** The releases that have formulas, corrections, loads, tokens, thresholds and Lucene indexes. */
  public static List<Released> withCorrections() {
    return since(FORMAT_5);
  }

  /**
   * The releases that have replicated traces, site manifests, formulas over totals, replaced loads
   * and narrow links.
   */
  public static List<Released> withTraces() {
    return since(FORMAT_6);
  }

  /** The releases whose continuous backups must restore. */
  public static List<Released> withContinuousBackup() {
    return since(FORMAT_6);
  }

  /** The releases whose data folders today's distribution must open. */
  public static List<Released> withDistribution() {
    return since(FORMAT_5);
  }

  /** The one release whose programs must keep working. */
  public static Released newest() {
    return values()[values().length - 1];
  }

  private static List<Released> since(Released first) {
    return Arrays.stream(values()).filter(release -> release.isAtLeast(first)).toList();
  }

  public String commit() {
    return commit;
  }

  public boolean isAtLeast(Released other) {
    return compareTo(other) >= 0;
  }

  public boolean has(CellKind<?> kind) {
    return kind.tag() <= lastTag;
  }

  /** A file that was taken from this release, or written by it. */
  public Path file(String name) {
    return Path.of("src/test/resources/released", commit, name);
  }

  /** The folder that keeps this release's WAR once it is built. All checkouts share it. */
  public Path cache() {
    Path given = Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", ""));
    Path home = given.isAbsolute() ? given : Path.of(System.getProperty("user.home"), ".cache");
    return home.resolve("parley/released").resolve(commit);
  }

  @Override
  public String toString() {
    return commit;
  }
}
