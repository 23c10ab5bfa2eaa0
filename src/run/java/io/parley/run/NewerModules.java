package io.parley.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Overrides the vulnerable libraries of an unpacked WildFly with newer ones. {@code
 * src/docs/guides/security.md} names them. {@code server-config/wildfly/install.sh} does the same.
 */
final class NewerModules {
  /**
   * Matches a jar's name, release line and patch number. A different line is for a different
   * server.
   */
  private static final Pattern JAR =
      Pattern.compile("([a-z0-9-]+)-([0-9]+\\.[0-9]+)\\.([0-9]+)(?:\\.Final)?\\.jar");

  private NewerModules() {}

  /**
   * Installs the newer jars. Skips one if the server's jar is at least as new or from another
   * release line.
   */
  static void put(WildFly wildFly) throws IOException {
    Path own = wildFly.modules().resolve("system/layers/base");
    for (Path newer : jars(wildFly.installation().libraries("wildfly"), 1)) {
      for (Path older : jars(own, Integer.MAX_VALUE)) {
        if (replaces(newer, older)) {
          put(newer, older, wildFly.modules().resolve(own.relativize(older.getParent())));
        }
      }
    }
  }

  private static List<Path> jars(Path folder, int depth) throws IOException {
    if (Files.notExists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder, depth)) {
      return files.filter(file -> JAR.matcher(name(file)).matches()).toList();
    }
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  private static boolean replaces(Path newer, Path older) {
    Matcher one = JAR.matcher(name(newer));
    Matcher other = JAR.matcher(name(older));
    return one.matches()
        && other.matches()
        && one.group(1).equals(other.group(1))
        && one.group(2).equals(other.group(2))
        && Integer.parseInt(one.group(3)) > Integer.parseInt(other.group(3));
  }

  /** The server searches the top of its modules folder before its bundled modules. */
  private static void put(Path newer, Path older, Path module) throws IOException {
    Files.createDirectories(module);
    update(module.resolve(name(newer)), Files.readAllBytes(newer));
    String description = Files.readString(older.resolveSibling("module.xml"));
    update(
        module.resolve("module.xml"),
        description.replace(name(older), name(newer)).getBytes(StandardCharsets.UTF_8));
  }

  /** Leaves an equal file alone, because another node may be reading it. */
  private static void update(Path file, byte[] content) throws IOException {
    if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      Files.write(file, content);
    }
  }
}
