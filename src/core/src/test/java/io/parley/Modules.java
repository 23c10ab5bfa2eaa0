package io.parley;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds Parley's modules on the class path. Each is a folder or a jar, by the build's phase. */
public final class Modules {
  private Modules() {}

  /** The classes of each module, without its tests. */
  public static List<Path> classes() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> entry.matches(".*[/\\\\]parley-\\w+(\\.jar|[/\\\\]classes)"))
        .map(Path::of)
        .filter(Files::exists)
        .toList();
  }

  /** The same as a class path. */
  public static String classPath() {
    return classes().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }
}
