package io.parley.run.dist;

import io.parley.run.RunFailure;
import io.parley.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;

/** Turns options into files and settings of the data folder, once all of them are checked. */
final class SavedOptions {
  private final DataFolder data;
  private final Map<String, String> files = new HashMap<>();
  private final Map<String, String> settings = new HashMap<>();

  private SavedOptions(DataFolder data) {
    this.data = data;
  }

  static void save(Options options, DataFolder data) throws IOException, RunFailure {
    SavedOptions saved = new SavedOptions(data);
    saved.link(options);
    saved.backup(options);
    for (Map.Entry<String, String> file : saved.files.entrySet()) {
      data.write(data.path().resolve(file.getKey()), file.getValue() + "\n");
    }
    if (!saved.settings.isEmpty()) {
      data.save(saved.settings);
    }
  }

  private void link(Options options) throws IOException, RunFailure {
    if (options.link().isPresent()) {
      Options.Link link = options.link().get();
      String token = read("--token-file", link.tokenFile(), "token");
      if (!token.matches("\\S+")) {
        throw new RunFailure("--token-file: want one line with the token in " + link.tokenFile());
      }
      files.put(DataFolder.LINK_TOKEN, token);
      settings.put(DataFolder.LINK_URL, link.url().toString());
      settings.put("parley.link.token-file", "");
    }
  }

  private void backup(Options options) throws IOException, RunFailure {
    Path passphrase = options.path("--passphrase-file").orElse(null);
    if (passphrase != null) {
      files.put("backup-passphrase", read("--passphrase-file", passphrase, "passphrase"));
      settings.put("parley.backup.passphrase-file", "backup-passphrase");
    }
    Path folder = options.path("--backup").orElse(null);
    if (folder != null) {
      // A missing parent may be a disk that is not mounted.
      if (Files.notExists(folder) && Files.isWritable(folder.resolveSibling(""))) {
        Files.createDirectory(
            folder,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      }
      if (!Files.isDirectory(folder) || !Files.isWritable(folder)) {
        throw new RunFailure("--backup: cannot write to " + folder + "; is its disk mounted?");
      }
      settings.put("parley.backup.folder", portable(folder));
      settings.put("parley.backup.continuous", "true");
    }
  }

  private String portable(Path path) {
    return path.startsWith(data.path()) ? "./" + data.path().relativize(path) : path.toString();
  }

  private static String read(String option, Path file, String what) throws IOException, RunFailure {
    if (!Files.isReadable(file)) {
      throw new RunFailure(option + ": want a file that you can read, not the " + what + " itself");
    }
    return TextFile.read(file);
  }
}
