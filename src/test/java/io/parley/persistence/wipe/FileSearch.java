package io.parley.persistence.wipe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.parley.persistence.log.BlockSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches files for bytes, also in compressed blocks, as someone with a copy of the disk would.
 */
public final class FileSearch {
  private FileSearch() {}

  /** The files below a folder that hold any of the texts, whose characters stand for bytes. */
  public static List<Path> find(Path folder, String... texts) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        try {
          if (Files.isDirectory(file)) {
            found.addAll(find(file, texts));
          } else if (holdsAny(Files.readString(file, ISO_8859_1), texts)) {
            found.add(file);
          }
        } catch (NoSuchFileException e) {
          // A running database has just deleted it.
        }
      }
    }
    return found;
  }

  private static boolean holdsAny(String file, String... texts) {
    Predicate<String> holds = content -> Stream.of(texts).anyMatch(content::contains);
    return holds.test(file) || BlockSearch.texts(file).anyMatch(holds);
  }
}
