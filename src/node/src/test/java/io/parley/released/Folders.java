package io.parley.released;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Copies, packs and unpacks folders. */
public final class Folders {
  private Folders() {}

  public static void pack(Path folder, Path zip) throws IOException {
    Files.deleteIfExists(zip);
    try (FileSystem archive = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
      copy(folder, archive.getPath("/"));
    }
  }

  /** Unpacks into a folder that is absent or empty. */
  public static void unpack(Path zip, Path folder) throws IOException {
    try (FileSystem archive = FileSystems.newFileSystem(zip)) {
      copy(archive.getPath("/"), folder);
    }
  }

  /** Copies into a folder that is absent or empty. */
  public static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        Files.createDirectories(target.getParent());
        Files.copy(file, target);
      }
    }
  }
}
