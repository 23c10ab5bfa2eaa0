package io.parley.run.dist;

import io.parley.run.RunFailure;
import io.parley.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The folder in which {@code parley-server} keeps a node's data, keys and settings. It lies outside
 * the distribution, so that it survives an upgrade. It has the layout of a local cluster's folder,
 * plus {@code parley.properties}.
 */
record DataFolder(Path path) {
  static final String BACKUP = "parley.backup.folder";
  static final String LINK_URL = "parley.link.url";
  static final String LINK_TOKEN = "link.token";

  /** The names of the settings whose values are paths. */
  static final String PATHS = ".*(-file|\\.(folder|authorities|certificate|keys?))";

  /** Creates what is missing. {@code home} is the distribution. */
  static DataFolder open(Path given, Path home) throws IOException, RunFailure {
    Path path = given.toAbsolutePath().normalize();
    Path existing = path;
    while (!Files.exists(existing)) {
      existing = existing.resolveSibling("");
    }
    if (path.startsWith(home) || existing.toRealPath().startsWith(home.toRealPath())) {
      throw new RunFailure(
          path
              + " is inside the distribution, which an upgrade replaces; give --data another folder");
    }
    // H2's URL and WildFly's expressions give these a meaning.
    if (path.toString().matches(".*(;|\\\\|\\$[{$]).*")) {
      throw new RunFailure("the data folder's path must not contain ; \\ ${ or $$: " + path);
    }
    if (Files.exists(path.resolve("server")) && Files.exists(path.resolve("data"))) {
      throw new RunFailure(
          path
              + " belongs to one server; use install.sh for an installed node, or give --data the folder above n1");
    }
    if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
      throw new RunFailure(
          "%s is not a folder that you may write to (%s); see --data"
              .formatted(existing, FolderCheck.denial(existing)));
    }
    DataFolder data = new DataFolder(Files.createDirectories(path));
    if (Files.notExists(data.settingsFile())) {
      data.write(data.settingsFile(), Files.readString(home.resolve("lib/parley.properties")));
    }
    return data;
  }

  Path settingsFile() {
    return path.resolve("parley.properties");
  }

  /** Replaces these settings in the file, and keeps its other lines. An empty value removes one. */
  void save(Map<String, String> settings) throws IOException {
    String text = settingsText().stripTrailing() + "\n";
    for (Map.Entry<String, String> setting : new TreeMap<>(settings).entrySet()) {
      text =
          text.replaceAll("(?m)^\\h*" + Pattern.quote(setting.getKey()) + "[\\h=:].*\\R?", "")
                  .stripTrailing()
              + "\n";
      if (!setting.getValue().isEmpty()) {
        text += setting.getKey() + "=" + setting.getValue() + "\n";
      }
    }
    write(settingsFile(), text);
  }

  /** The given settings override those of the file, which override the defaults. */
  Properties settings(Map<String, String> given) throws IOException {
    Properties settings = new Properties();
    // The first start of a new version may migrate a large database.
    settings.setProperty("parley.run.deadline", "1h");
    // A folder of several nodes needs all of them, or its periods could not be closed.
    int nodes = 1;
    while (Files.exists(path.resolve("n" + (nodes + 1)))) {
      nodes++;
    }
    settings.setProperty("parley.run.nodes", Integer.toString(nodes));
    if (Files.exists(path.resolve("n1/postgresql"))
        && Files.notExists(path.resolve("n1/data/parley.mv.db"))) {
      settings.setProperty("parley.run.database", "postgresql");
    }
    // A backslash in a password or a path is not an escape.
    settings.load(new StringReader(settingsText().replace("\\", "\\\\")));
    // Relative paths let the folder move, or be restored elsewhere.
    for (String name : settings.stringPropertyNames()) {
      String value = settings.getProperty(name).strip();
      // The backup may be on a share that hangs, so it is not looked at.
      if (name.matches(PATHS)
          && !value.isEmpty()
          && (name.equals(BACKUP) || Files.exists(path.resolve(value)))) {
        settings.setProperty(name, path.resolve(value).toString());
      }
    }
    settings.putAll(given);
    if (settings.containsKey(LINK_URL)) {
      settings.putIfAbsent("parley.link.token-file", path.resolve(LINK_TOKEN).toString());
    }
    return settings;
  }

  boolean hasArchivedEntries() {
    String[] names = path.resolve("archive").toFile().list((folder, name) -> !name.equals("+work"));
    return names != null && names.length > 0;
  }

  private String settingsText() throws IOException {
    return String.join("\n", TextFile.lines(settingsFile()));
  }

  /** Replaces a file in one step. Only the owner can read it, as with any temporary file. */
  void write(Path file, String text) throws IOException {
    // A start with the same options must work on a full disk.
    if (Files.exists(file) && Files.readString(file).equals(text)) {
      return;
    }
    Path part =
        Files.createTempFile(Files.createDirectories(file.resolveSibling("")), null, ".part");
    Files.writeString(part, text, StandardOpenOption.SYNC);
    Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
