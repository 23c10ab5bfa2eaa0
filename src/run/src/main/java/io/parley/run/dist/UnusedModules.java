package io.parley.run.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Deletes the modules that a configured WildFly does not load, including those that newer ones
 * override.
 */
final class UnusedModules {
  private static final String NAME = "<module\\S*\\s[^>]*?(?<=\\s)name=\"(.+?)\"";
  private static final String REQUIRED = "<module(?![^>]*optional=\"true\")[^>]*name=\"(.+?)\"";

  private UnusedModules() {}

  /** {@code list} is {@code src/dist/modules.txt}, which describes its format. */
  static void delete(Path server, Path list) throws IOException {
    List<String> words = matches("(\\S+)", Files.readString(list).replaceAll("#.*", ""));
    for (Path configuration : files(server.resolve("standalone"), ".*\\.xml")) {
      words.addAll(matches(" module=\"(.+?)\"", Files.readString(configuration)));
    }
    Map<String, Path> unused = new HashMap<>();
    Deque<String> needed = new ArrayDeque<>();
    List<Path> descriptors = files(server.resolve("modules"), "module\\.xml");
    for (Path descriptor : descriptors) {
      String name = matches(NAME, Files.readString(descriptor)).get(0);
      if (words.stream().anyMatch(("-" + name)::matches)) {
        empty(descriptor);
        Files.writeString(
            descriptor, "<module xmlns=\"urn:jboss:module:1.9\" name=\"" + name + "\"/>\n");
      }
      if (words.stream().anyMatch(name::matches)) {
        needed.add(name);
      }
      // A module that overrides one of the layer "base" has the shorter path.
      unused.merge(name, descriptor, (a, b) -> a.getNameCount() < b.getNameCount() ? a : b);
    }
    while (!needed.isEmpty()) {
      Path descriptor = unused.remove(needed.remove());
      if (descriptor != null) {
        descriptors.remove(descriptor);
        needed.addAll(matches(REQUIRED, Files.readString(descriptor)));
      }
    }
    for (Path descriptor : descriptors) {
      // An alias has no code, and applications may use its name.
      if (!Files.readString(descriptor).contains("<module-alias")) {
        empty(descriptor);
      }
    }
  }

  private static void empty(Path descriptor) throws IOException {
    for (Path file : files(descriptor.resolveSibling(""), ".*")) {
      Files.delete(file);
    }
  }

  static List<Path> files(Path folder, String name) throws IOException {
    try (Stream<Path> all = Files.walk(folder).filter(Files::isRegularFile).sorted()) {
      return new ArrayList<>(all.filter(f -> f.getFileName().toString().matches(name)).toList());
    }
  }

  /** The first group of each match outside XML comments. */
  static List<String> matches(String regex, String text) {
    Matcher matcher = Pattern.compile(regex).matcher(text.replaceAll("(?s)<!--.*?-->", ""));
    return new ArrayList<>(matcher.results().map(match -> match.group(1)).toList());
  }
}
