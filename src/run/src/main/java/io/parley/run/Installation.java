package io.parley.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * An unpacked server and what it runs with. The extra jars that it needs are next to it: Hibernate
 * in {@code payara-lib}, a database's driver in {@code postgresql-lib}.
 *
 * @param home where it was unpacked
 * @param javaHome the JDK that runs it
 * @param dedicated whether it runs only Parley; if not, it keeps all its features for other
 *     applications
 * @param sinks a folder of scripts that add data sources for sinks
 */
public record Installation(
    Path home,
    Path javaHome,
    Database database,
    boolean dedicated,
    Optional<Path> sinks,
    boolean https) {
  public Installation {
    if (!Files.isDirectory(home)) {
      throw new IllegalArgumentException("server: got " + home + ", want an unpacked server");
    }
    if (!Files.isRegularFile(javaHome.resolve("release"))) {
      throw new IllegalArgumentException("JDK: got " + javaHome + ", want the home of a JDK");
    }
  }

  public Installation(Path home, Path javaHome, Database database, boolean dedicated) {
    this(home, javaHome, database, dedicated, Optional.empty(), false);
  }

  /** An installation that uses the current JDK and H2. */
  public static Installation of(Path home) {
    return new Installation(home, Path.of(System.getProperty("java.home")), Database.H2, true);
  }

  public Installation on(Database other) {
    return new Installation(home, javaHome, other, dedicated, sinks, https);
  }

  /** The same with the scripts of this folder, whose name becomes part of the configuration's. */
  public Installation withSinks(Path scripts) {
    return new Installation(home, javaHome, database, dedicated, Optional.of(scripts), https);
  }

  public Installation withHttps(boolean wanted) {
    return new Installation(home, javaHome, database, dedicated, sinks, wanted);
  }

  boolean needsPostgresDriver() {
    return database == Database.POSTGRESQL || sinks.isPresent();
  }

  /** Part of the name of a server's configuration; empty for the usual one. */
  String suffix() {
    return (dedicated ? "" : "-shared")
        + database.suffix()
        + (https ? "-https" : "")
        + sinks.map(folder -> "-" + folder.getFileName()).orElse("");
  }

  /** The program {@code java}. */
  String java() {
    return javaHome.resolve("bin").resolve("java").toString();
  }

  /** The directory of the extra jars for {@code payara} or for a database. */
  Path libraries(String of) {
    return home.resolveSibling(of + "-lib");
  }

  /** Returns a file that this product must have. Throws if it is missing. */
  Path required(String product, String file) {
    Path path = home.resolve(file);
    if (!Files.isRegularFile(path)) {
      throw new IllegalArgumentException(product + ": got " + home + ", want an unpacked server");
    }
    return path;
  }
}
