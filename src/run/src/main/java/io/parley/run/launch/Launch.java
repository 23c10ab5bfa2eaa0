package io.parley.run.launch;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where the launcher finds its files.
 *
 * @param server the unpacked server
 * @param scripts the folder of the scripts that configure it
 * @param libraries the folder that has {@code postgresql-lib}
 * @param tutorials the folder of the tutorials' data
 * @param jvmOptions further options for each node's JVM
 * @param command how to call the command line, if that needs no set-up
 */
public record Launch(
    Path server,
    Path scripts,
    Path war,
    Path data,
    Path libraries,
    Path tutorials,
    List<String> jvmOptions,
    Optional<String> command) {
  /** The environment variable that names the distribution's data folder. */
  public static final String DATA_VARIABLE = "PARLEY_DATA";

  /** Takes the paths of the server, its scripts, the WAR and the data. */
  public static Launch ofBuild(String[] paths) {
    Path server = Path.of(paths[0]);
    Path scripts = Path.of(paths[1]);
    return new Launch(
        server,
        scripts,
        Path.of(paths[2]),
        Path.of(paths[3]),
        server.toAbsolutePath().resolveSibling(""),
        scripts.toAbsolutePath().resolve("../../src/docs/tutorials").normalize(),
        List.of(),
        Optional.empty());
  }

  public static Launch ofDistribution(
      Path home, Path data, List<String> jvmOptions, String command) {
    return new Launch(
        home.resolve("wildfly"),
        home.resolve("server-config/wildfly"),
        home.resolve("lib/parley.war"),
        data,
        home.resolve("lib"),
        home.resolve("tutorials"),
        jvmOptions,
        Optional.of(command));
  }

  /** Says what to do once the nodes are ready. */
  public String hints(String loadShell, boolean ownAdmin) {
    String start = "Learn: src/docs/README.md\n\nTry:   ";
    String user = ownAdmin ? "" : " -u USER";
    if (command.isPresent()) {
      return start + command.get() + " status" + user + "\n";
    }
    return start
        + loadShell
        + (ownAdmin ? "" : "\n       export PARLEY_USER=USER PARLEY_PASSWORD_FILE=FILE")
        + "\n       parley --help\n       parley status\n       api -i"
        + user
        + " -d '{\"hello\":\"world\"}' $A/log/entries\n";
  }
}
