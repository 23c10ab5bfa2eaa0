package io.parley.stock;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Decides whether a node without a datasource may use the embedded database. Any sign that its data
 * is elsewhere forbids it, because an empty node would pass for the real one.
 *
 * @param settings the text of a setting, if it is set
 * @param configuration the server's folder with standalone.xml
 * @param deployments the server's folder that may hold *-ds.xml files
 * @param data the server's data folder
 */
record FallbackPolicy(
    Function<String, Optional<String>> settings, Path configuration, Path deployments, Path data) {

  static final String DATABASE_FILE = "parley.mv.db";

  static final String CONFIGURE =
      "stop the server and run: server-config/wildfly/configure.sh "
          + System.getProperty("jboss.home.dir", "WILDFLY_HOME");

  /** Each of these means another database, or a cluster. */
  private static final List<String> NEED_A_DATASOURCE =
      List.of(
          "parley.db.url",
          "parley.db.user",
          "parley.db.password",
          "parley.hazelcast.members",
          "parley.hazelcast.advertised",
          "parley.cluster.secret",
          "parley.cluster.secret-file",
          "parley.cluster.certificate");

  /** Also finds a datasource whose JNDI name is slightly wrong. */
  private static final Pattern DATASOURCE =
      Pattern.compile(
          "jdbc/parley|(?:jndi|pool)-name\\s*=\\s*[\"'][^\"']*parley", Pattern.CASE_INSENSITIVE);

  /** Why the embedded database must not be used, and what to do; empty if it may be. */
  Optional<String> refusal() {
    return configured().or(this::conflictingSetting).or(this::ranBefore);
  }

  /**
   * Reads the files, because a disabled or broken datasource has no service, and the management API
   * is closed during boot. Reads all of them, in case the server was started with the wrong one.
   */
  private Optional<String> configured() {
    try {
      List<Path> files = list(configuration, "*.{xml,yml,yaml}");
      if (files.isEmpty()) {
        return Optional.of(
            "%s holds no configuration to check, as in a managed domain. Add the datasource of %s"
                .formatted(configuration, "server-config/wildfly/needed/30-datasource.cli"));
      }
      files.addAll(list(deployments, "*-ds.xml"));
      for (Path file : files) {
        if (DATASOURCE.matcher(Files.readString(file, ISO_8859_1)).find()) {
          return Optional.of(
              file
                  + " has a datasource for Parley. Check that the server uses this file, and that"
                  + " the datasource has this JNDI name, is enabled and starts");
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of("the server's configuration cannot be read: " + e);
    }
  }

  private Optional<String> conflictingSetting() {
    return NEED_A_DATASOURCE.stream()
        .filter(name -> settings.apply(name).filter(value -> !value.isBlank()).isPresent())
        .findFirst()
        .map(name -> name + " is set. To add the datasource, " + CONFIGURE);
  }

  /**
   * A node has left its admin password here. Without the embedded database's file, it ran on
   * another database.
   */
  private Optional<String> ranBefore() {
    Path password = data.resolve("parley-admin-password");
    if (Files.notExists(password) || Files.exists(data.resolve(DATABASE_FILE))) {
      return Optional.empty();
    }
    return Optional.of(
        "a node has run here on another database. Restore its datasource, or delete "
            + password
            + " to start empty");
  }

  private static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, glob)) {
        found.forEach(files::add);
      }
    }
    return files;
  }
}
