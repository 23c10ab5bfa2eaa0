package io.parley.run;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The scripts that configure a server, in the order in which they run.
 *
 * @param lines all their lines
 */
record Scripts(List<String> lines) {
  Scripts {
    lines = List.copyOf(lines);
  }

  /**
   * Reads the scripts whose names end with {@code suffix}. The folder order is {@code needed}, then
   * {@code dedicated} for a dedicated server, then the folder of a database other than H2, then
   * that for sinks. Within a folder, files are read in name order.
   */
  static Scripts read(Path directory, Installation installation, String suffix) throws IOException {
    Pattern names = Pattern.compile("[^.]+" + Pattern.quote(suffix));
    List<String> lines = new ArrayList<>(lines(directory.resolve("needed"), names));
    if (installation.dedicated()) {
      lines.addAll(lines(directory.resolve("dedicated"), names));
    }
    if (installation.database() != Database.H2) {
      lines.addAll(lines(directory.resolve(installation.database().id()), names));
    }
    if (installation.sinks().isPresent()) {
      lines.addAll(lines(installation.sinks().get(), names));
    }
    if (installation.https()) {
      for (String line : Files.readAllLines(directory.resolve("https.template"))) {
        lines.add(line.replace("@PASSWORD@", "parley").replace("@PORT@", "8443"));
      }
      lines.addAll(lines(directory.resolve("https"), names));
    }
    return new Scripts(lines);
  }

  private static List<String> lines(Path directory, Pattern names) throws IOException {
    List<Path> chosen;
    try (Stream<Path> files = Files.list(directory)) {
      chosen =
          files.filter(f -> names.matcher(f.getFileName().toString()).matches()).sorted().toList();
    }
    List<String> lines = new ArrayList<>();
    for (Path file : chosen) {
      lines.addAll(Files.readAllLines(file));
    }
    return lines;
  }

  /** Whether {@code marker} shows that these scripts were already applied. */
  boolean wereApplied(Path marker) throws IOException {
    return Files.exists(marker) && Files.readString(marker).equals(sha256());
  }

  /** Writes {@code marker} to record that these scripts were applied. */
  void markApplied(Path marker) throws IOException {
    Files.writeString(marker, sha256());
  }

  private String sha256() {
    try {
      byte[] text = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }
}
