package io.parley.persistence.wipe;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.parley.persistence.log.BlockSearch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches files for bytes, also in compressed blocks, as someone with a copy of the disk would.
 */
public final class FileSearch {
  private FileSearch() {}

  /** The files below a folder that hold any of the texts, whose characters stand for bytes. */
  public static List<Path> find(Path folder, String... texts) throws IOException {
    Predicate<String> holds = content -> Stream.of(texts).anyMatch(content::contains);
    Set<Path> found = new LinkedHashSet<>();
    Map<Path, List<byte[]>> columns = new LinkedHashMap<>();
    read(
        folder,
        (file, content) -> {
          if (holds.test(content)) {
            found.add(file);
          }
          columns.put(file, BlockSearch.columns(content));
        });
    var decoder = BlockSearch.decoder(columns.values().stream().flatMap(List::stream));
    columns.forEach(
        (file, own) -> {
          if (!found.contains(file) && own.stream().flatMap(decoder).anyMatch(holds)) {
            found.add(file);
          }
        });
    return List.copyOf(found);
  }

  private static void read(Path folder, BiConsumer<Path, String> reader) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        try {
          if (Files.isDirectory(file)) {
            read(file, reader);
          } else {
            reader.accept(file, Files.readString(file, ISO_8859_1));
          }
        } catch (NoSuchFileException e) {
          // A running database has just deleted it.
        }
      }
    }
  }
}
