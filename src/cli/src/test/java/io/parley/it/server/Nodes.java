package io.parley.it.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the databases and logs of the nodes that this JVM tests. */
public final class Nodes {
  private static Path folder = Path.of(System.getProperty("it.nodes"));

  private Nodes() {}

  /** Gives a suite its own folder. Call this before starting the first node. */
  public static void of(String suite) {
    folder = folder.resolveSibling(suite);
  }

  /** Returns the folder, which always exists. */
  public static Path folder() {
    return folder("");
  }

  /** Returns a subfolder, which always exists. */
  static Path folder(String name) {
    try {
      return Files.createDirectories(folder.resolve(name).toAbsolutePath());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
