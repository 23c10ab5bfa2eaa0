package io.parley.node.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.node.config.BackupSettings;
import io.parley.node.config.RestoreSettings;
import io.parley.node.config.Setting;
import io.parley.node.config.Settings;
import io.parley.node.config.SigningSettings;
import io.parley.persistence.h2.BackupFolder;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node's settings, keys and secrets, by name. {@code value/SETTING} is a setting's text, {@code
 * file/SETTING} the file or folder that it names, and {@code home/PATH} a file of the launcher's
 * data folder.
 */
public record NodeFiles(SortedMap<String, byte[]> contents) {
  /** With a number, it names the folder into which a restore moves a data folder's former files. */
  public static final String REPLACED = "replaced-";

  private static final String VALUE = "value/";
  private static final String FILE = "file/";
  private static final String HOME = "home/";

  /**
   * Matches the files of the data folder that are backed up: keys, secrets and settings. It leaves
   * out logs, caches and whatever else the user keeps there.
   */
  private static final Pattern OF_HOME =
      Pattern.compile("tls|.*(secrets?|password|passphrase)|[^.].*\\.(key|token|properties|pem)");

  static NodeFiles collect(Settings settings) throws IOException {
    NodeFiles files = new NodeFiles(new TreeMap<>());
    settings
        .given()
        .forEach((name, text) -> files.contents.put(VALUE + name, text.getBytes(UTF_8)));
    for (var named : paths(settings).entrySet()) {
      files.add(FILE + named.getKey(), named.getValue());
    }
    for (Path file : settings.get(BackupSettings.HOME).map(NodeFiles::children).orElse(List.of())) {
      if (OF_HOME.matcher(String.valueOf(file.getFileName())).matches()) {
        files.add(HOME + file.getFileName(), file);
      }
    }
    return files;
  }

  /**
   * Returns the file or folder that each setting names, except for the settings of backups and
   * restores. Those name the backup itself and its passphrase.
   */
  private static Map<String, Path> paths(Settings settings) {
    Map<String, Path> paths = new TreeMap<>();
    for (Setting<?> setting : Settings.ALL) {
      if (!isOfBackups(setting.name())
          && settings.get(setting) instanceof Optional<?> value
          && value.orElse(null) instanceof Path path) {
        paths.put(setting.name(), path);
      }
    }
    return paths;
  }

  private static boolean isOfBackups(String setting) {
    return setting.matches("parley\\.(backup|restore)\\..*");
  }

  private static List<Path> children(Path folder) {
    return Stream.ofNullable(folder.toFile().list())
        .flatMap(Stream::of)
        .map(folder::resolve)
        .toList();
  }

  /** Warns of each folder in which a restore has left the former data. */
  public static List<String> replaced(Path home) {
    return children(home).stream()
        .filter(one -> String.valueOf(one.getFileName()).matches(REPLACED + "\\d+"))
        .map(
            one -> one + " has the data from before a restore, which no erasure reaches; delete it")
        .sorted()
        .toList();
  }

  /** Adds a file, or the files directly in a folder. */
  private void add(String name, Path path) throws IOException {
    for (Path file : Files.isDirectory(path) ? children(path) : List.of(path)) {
      // The part of the node that needs an unreadable file warns of it, and the backup must go on.
      if (Files.isRegularFile(file) && Files.isReadable(file)) {
        contents.put(
            file.equals(path) ? name : name + "/" + file.getFileName(), Files.readAllBytes(file));
      }
    }
  }

  void write(DataOutputStream out) throws IOException {
    out.writeInt(contents.size());
    for (var one : contents.entrySet()) {
      out.writeUTF(one.getKey());
      out.writeInt(one.getValue().length);
      out.write(one.getValue());
    }
  }

  static NodeFiles read(DataInputStream in) throws IOException {
    NodeFiles files = new NodeFiles(new TreeMap<>());
    for (int left = in.readInt(); left > 0; left--) {
      files.contents.put(in.readUTF(), in.readNBytes(in.readInt()));
    }
    return files;
  }

  /** Leaves out what would let a copy sign or serve as the original, or read its backups. */
  public NodeFiles forCopy() {
    List<byte[]> keys =
        Stream.of(SigningSettings.KEY_FILE.name(), "parley.https.key")
            .flatMap(setting -> Stream.ofNullable(contents.get(FILE + setting)))
            .toList();
    // A key may be here twice, under its setting and as a file of the data folder. So the keys are
    // removed by their content, as well as by names such as n1.key.
    NodeFiles files = new NodeFiles(new TreeMap<>(contents));
    files
        .contents
        .entrySet()
        .removeIf(
            one ->
                one.getKey().matches(HOME + "(n\\d+\\.key|.*passphrase)")
                    // A copy is meant to have other settings.
                    || one.getKey().startsWith(VALUE)
                    || keys.stream().anyMatch(key -> Arrays.equals(key, one.getValue())));
    return files;
  }

  /** The launcher's data folder at the time of the backup. */
  public Optional<Path> home() {
    return Optional.ofNullable(contents.get(VALUE + BackupSettings.HOME.name()))
        .map(bytes -> Path.of(new String(bytes, UTF_8)));
  }

  /** The signing key, if it was in a file. */
  Optional<byte[]> signingKey() {
    return Optional.ofNullable(contents.get(FILE + SigningSettings.KEY_FILE.name()))
        .map(NodeFiles::seed);
  }

  /** Decodes a signing key's file, whose hex digits are the seed. Other characters are ignored. */
  static byte[] seed(byte[] keyFile) {
    return HexFormat.of().parseHex(new String(keyFile, UTF_8).replaceAll("\\P{XDigit}", ""));
  }

  /** Writes the missing files of a data folder, and returns what is not as in the backup. */
  public List<String> restoreHome(Path home) {
    List<String> differences = new ArrayList<>();
    restore("home", home, differences);
    return differences;
  }

  /** Writes the missing files that the settings name, and returns what is not as in the backup. */
  List<String> restore(Settings settings) {
    List<String> differences = new ArrayList<>();
    for (var named : paths(settings).entrySet()) {
      restore(FILE + named.getKey(), named.getValue(), differences);
    }
    for (Setting<?> setting : Settings.ALL) {
      byte[] was = contents.get(VALUE + setting.name());
      // A setting that the backup has is reported as missing, unless it is about backups, or is set
      // now, or the launcher runs this restore and brings back its parley.properties itself.
      boolean needsNoReport =
          isOfBackups(setting.name())
              // Without a file for it, the signing key is restored into the database.
              || setting.equals(SigningSettings.KEY_FILE)
              || settings.given().containsKey(setting.name())
              || (contents.containsKey(HOME + "parley.properties")
                  && settings.get(RestoreSettings.ONLY));
      if (was != null && !needsNoReport) {
        differences.add(
            setting.name()
                + " is not set"
                + (setting.secret() ? "" : ", and was " + new String(was, UTF_8)));
      }
    }
    return differences;
  }

  /**
   * Writes the entry with this name to {@code path}, and each entry {@code name/FILE} to that file
   * below {@code path}. It never overwrites a file, and skips names that would lead out of the
   * folder.
   */
  private void restore(String name, Path path, List<String> differences) {
    for (var one : contents.entrySet()) {
      if (!(one.getKey() + "/").startsWith(name + "/") || one.getKey().contains("/../")) {
        continue;
      }
      Path file = Path.of(path.toAbsolutePath() + one.getKey().substring(name.length()));
      try {
        if (!Files.exists(file)) {
          Files.createDirectories(file.resolveSibling(""));
          BackupFolder.replace(file, draft -> Files.write(draft, one.getValue()));
        } else if (!Arrays.equals(Files.readAllBytes(file), one.getValue())) {
          differences.add(file + " differs from the backup's, and was kept");
        }
      } catch (IOException e) {
        differences.add(file + " cannot be restored: " + e);
      }
    }
  }
}
