package io.parley.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Overrides the vulnerable libraries of an unpacked WildFly with newer ones. {@code
 * src/docs/guides/security.md} names them. {@code server-config/wildfly/install.sh} does the same.
 */
final class NewerModules {
  /**
   * Matches a jar's name with its release line, and then the rest of its version. A different line
   * is for a different server. All of Jackson 2 counts as one line, because its minor versions are
   * compatible and only some of them get fixes.
   */
  private static final Pattern JAR =
      Pattern.compile(
          "(jackson-[a-z0-9-]+-2|[a-z0-9-]+-[0-9]+\\.[0-9]+)\\.([0-9]+(?:\\.[0-9]+)?)(?:\\.Final)?\\.jar");

  private NewerModules() {}

  /**
   * Installs the newer jars. Skips one if the server's jar is at least as new or from another
   * release line.
   */
  static void put(WildFly wildFly) throws IOException {
    Path own = wildFly.modules().resolve("system/layers/base");
    List<Path> newerJars = jars(wildFly.installation().libraries("wildfly"), 1);
    Map<Path, Map<String, Path>> replacements = new HashMap<>();
    for (Path older : jars(own, Integer.MAX_VALUE)) {
      for (Path newer : newerJars) {
        if (replaces(newer, older)) {
          replacements
              .computeIfAbsent(older.resolveSibling(""), module -> new HashMap<>())
              .put(name(older), newer);
        }
      }
    }
    for (Map.Entry<Path, Map<String, Path>> one : replacements.entrySet()) {
      override(
          one.getKey(), one.getValue(), wildFly.modules().resolve(own.relativize(one.getKey())));
    }
  }

  private static List<Path> jars(Path folder, int depth) throws IOException {
    if (Files.notExists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder, depth)) {
      return files.filter(file -> name(file).endsWith(".jar")).sorted().toList();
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
        && Arrays.compare(numbers(one.group(2)), numbers(other.group(2))) > 0;
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.", -1)).mapToInt(Integer::parseInt).toArray();
  }

  /**
   * Copies a module, with {@code newer} in place of the jars that it names. The server searches the
   * top of its modules folder before its bundled modules.
   */
  private static void override(Path bundled, Map<String, Path> newer, Path module)
      throws IOException {
    Files.createDirectories(module);
    String description = Files.readString(bundled.resolve("module.xml"));
    for (Path older : jars(bundled, 1)) {
      Path jar = newer.getOrDefault(name(older), older);
      update(module.resolve(name(jar)), Files.readAllBytes(jar));
      description = description.replace(name(older), name(jar));
    }
    update(module.resolve("module.xml"), description.getBytes(StandardCharsets.UTF_8));
  }

  /** Leaves an equal file alone, because another node may be reading it. */
  private static void update(Path file, byte[] content) throws IOException {
    if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      Files.write(file, content);
    }
  }
}
