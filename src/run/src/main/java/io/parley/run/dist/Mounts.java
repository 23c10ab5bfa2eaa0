package io.parley.run.dist;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The machine's mount points and their types of file system. They come from the kernel's table,
 * because any call on a share that is down may hang.
 */
record Mounts(Map<Path, String> types) {
  private static final Path TABLE = Path.of("/proc/self/mounts");
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /** Finds none on other systems than Linux. */
  static Mounts read() throws IOException {
    return parse(Files.isReadable(TABLE) ? new String(Files.readAllBytes(TABLE), UTF_8) : "");
  }

  static Mounts parse(String table) {
    Map<Path, String> types = new HashMap<>();
    for (String line : table.lines().toList()) {
      String[] fields = line.split(" ", -1);
      String point =
          ESCAPE
              .matcher(fields[1])
              .replaceAll(
                  octal ->
                      Matcher.quoteReplacement(
                          Character.toString(Integer.parseInt(octal.group(1), 8))));
      try {
        types.put(Path.of(point), fields[2]);
      } catch (InvalidPathException e) {
        // No setting can name a folder that Java cannot spell in this locale.
      }
    }
    return new Mounts(types);
  }

  boolean isMountPoint(Path folder) {
    return types.containsKey(folder);
  }

  /** The type of the file system that holds this absolute path, such as {@code vfat}, or "". */
  String typeAt(Path path) {
    return types.entrySet().stream()
        .filter(mount -> path.startsWith(mount.getKey()))
        .max(Comparator.comparingInt(mount -> mount.getKey().getNameCount()))
        .map(Map.Entry::getValue)
        .orElse("");
  }
}
