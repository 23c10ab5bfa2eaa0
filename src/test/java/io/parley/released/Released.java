package io.parley.released;

import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.replica.CellKind;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The commits that count as released, oldest first, each with its highest protocol version. Their
 * files are in {@code src/test/resources/released}.
 */
public enum Released {
  FORMAT_1("c6806ba", 1),
  FORMAT_2("71668e5", 7),
  FORMAT_3("1f7b2f73", 14),
  FORMAT_4("9c5ddad3", 16),
  /** Version 1.0.0. */
  FORMAT_5("66f594f1", 17),
  /** Version 1.1.0. */
  FORMAT_6("0d6a84a8", 18),
  /** Version 1.2.0. */
  FORMAT_7("f4334e2f", 19);

  private final String commit;
  private final int protocol;

  Released(String commit, int protocol) {
    this.commit = commit;
    this.protocol = protocol;
  }

  /** The releases whose API must still work, and whose nodes upgrade one by one. */
  public static List<Released> withApi() {
    return since(FORMAT_2);
  }

  /** The releases whose command line must still work. */
  public static List<Released> withCommandLine() {
    return since(FORMAT_3);
  }

  /** The releases that have views, statements and sinks. */
  public static List<Released> withViews() {
    return since(FORMAT_4);
  }

  /** The releases whose shops and headquarters must work with today's. */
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

  /**
   * The releases whose jars are built from their commits. That takes minutes, so only the full tier
   * uses them.
   */
  public static List<Released> withBuiltJars() {
    return since(FORMAT_5);
  }

  /** The releases whose jars are among their files. */
  public static List<Released> withStoredJars() {
    return withApi().stream().filter(release -> !withBuiltJars().contains(release)).toList();
  }

  public static Released newest() {
    return values()[values().length - 1];
  }

  private static List<Released> since(Released first) {
    return Arrays.stream(values()).filter(release -> release.compareTo(first) >= 0).toList();
  }

  public String commit() {
    return commit;
  }

  public int protocol() {
    return protocol;
  }

  /** Whether its nodes have what came with this protocol version. */
  public boolean speaks(int version) {
    return protocol >= version;
  }

  public boolean has(CellKind<?> kind) {
    return speaks(kind.since());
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

  /** The names of today's settings that this release's nodes would refuse as unknown. */
  public Set<String> unknownSettings() {
    Properties known = new Properties();
    try (Reader text = Files.newBufferedReader(file("settings.properties"))) {
      known.load(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Settings.ALL.stream()
        .map(Setting::name)
        .filter(name -> !known.containsKey(name))
        .collect(Collectors.toSet());
  }

  @Override
  public String toString() {
    return commit;
  }
}
