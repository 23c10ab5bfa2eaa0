package io.parley.run.dist;

import io.parley.run.RunFailure;
import io.parley.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.function.UnaryOperator;

/** Turns options into files and settings of the data folder, once all of them are checked. */
final class SavedOptions {
  private static final String CONTINUOUS = "parley.backup.continuous";
  private static final String PASSPHRASE_FILE = "parley.backup.passphrase-file";
  private static final String UNENCRYPTED = "parley.backup.unencrypted";

  private final DataFolder data;
  private final Map<String, String> files = new HashMap<>();
  private final Map<String, String> settings = new HashMap<>();

  private SavedOptions(DataFolder data) {
    this.data = data;
  }

  static void save(Options options, DataFolder data) throws IOException, RunFailure {
    SavedOptions saved = new SavedOptions(data);
    saved.join(options);
    saved.link(options);
    saved.https(options);
    saved.backup(options);
    if (options.command() == Options.Command.INSTALL) {
      saved.settings.putAll(options.settings());
    }
    Properties result = data.settings(saved.settings);
    result.putAll(options.settings());
    result.values().removeIf(""::equals);
    Server.prepare(result, data, false);
    // A service gets no variables from the shell that installs it.
    requirePassphrase(
        result, options.command() == Options.Command.INSTALL ? Map.of() : System.getenv());
    if (options.command() == Options.Command.INSTALL) {
      saved.checkCertificate(result);
    }
    for (Map.Entry<String, String> file : saved.files.entrySet()) {
      data.write(data.path().resolve(file.getKey()), file.getValue().stripTrailing() + "\n");
    }
    if (!saved.settings.isEmpty()) {
      data.save(saved.settings);
    }
  }

  /** The node refuses this too, but only after the options are saved and a service is stopped. */
  private static void requirePassphrase(Properties settings, Map<String, String> variables)
      throws RunFailure {
    UnaryOperator<String> value =
        name ->
            settings
                .getProperty(
                    name,
                    variables.getOrDefault(
                        name.replaceAll("[.-]", "_").toUpperCase(Locale.ROOT), ""))
                .strip();
    if (Boolean.parseBoolean(value.apply(CONTINUOUS))
        && value.apply(PASSPHRASE_FILE).isEmpty()
        && !Boolean.parseBoolean(value.apply(UNENCRYPTED))) {
      throw new RunFailure(
          "the backup has the node's keys, so it needs a passphrase. Add --passphrase-file FILE, or -D%s=true if you protect the folder yourself"
              .formatted(UNENCRYPTED));
    }
  }

  private void join(Options options) throws IOException, RunFailure {
    Path file = options.path("--join").orElse(null);
    if (file == null) {
      return;
    }
    Properties invitation = new Properties();
    invitation.load(new StringReader(read("--join", file, "text")));
    String node = invitation.getProperty(Invitation.NODE);
    if (node == null || !invitation.containsKey(Address.MEMBERS)) {
      throw new RunFailure("--join: want a file that parley-server invite has written");
    }
    if (Files.exists(data.path().resolve("n1"))) {
      if (!node.equals(data.settings(Map.of()).get(Invitation.NODE))) {
        throw new RunFailure("--join: " + data.path() + " has another node's data; see --data");
      }
      // The node has joined before, and its secrets may be newer than the file's.
      return;
    }
    for (String name : invitation.stringPropertyNames()) {
      if (name.matches(Invitation.FILE + "((tls|sink-secrets)/)?[^/]+")) {
        files.put(name.substring(Invitation.FILE.length()), invitation.getProperty(name));
      } else {
        settings.put(name, invitation.getProperty(name));
      }
    }
  }

  private void https(Options options) throws IOException, RunFailure {
    options.value("--address").ifPresent(address -> settings.put(Address.SETTING, address));
    Path chain = options.path("--certificate").orElse(null);
    Path key = options.path("--key").orElse(chain);
    if (key != null) {
      if (chain == null || Address.of(data.settings(settings)).isEmpty()) {
        throw new RunFailure("give --address, --certificate and --key together");
      }
      pem("--certificate", chain, "CERTIFICATE");
      pem("--key", key, "PRIVATE KEY");
      if (Files.getPosixFilePermissions(key).contains(PosixFilePermission.OTHERS_READ)) {
        throw new RunFailure("--key: others may read it; run chmod 600 " + key);
      }
      settings.put(Address.CERTIFICATE, portable(chain));
      settings.put(Address.KEY, portable(key));
    }
  }

  /** An upgrade goes ahead with broken files, because the node keeps its last good certificate. */
  private void checkCertificate(Properties result) throws IOException, RunFailure {
    String chain = result.getProperty(Address.CERTIFICATE);
    boolean changed =
        settings.containsKey(Address.CERTIFICATE) || settings.containsKey(Address.KEY);
    if (chain != null
        && result.containsKey(Address.SETTING)
        && (changed || Files.notExists(data.path().resolve(Address.KEY_STORE)))) {
      CertificateCheck.require(
          data.path().resolve(chain), data.path().resolve(result.getProperty(Address.KEY, chain)));
    }
  }

  private static String pem(String option, Path file, String label) throws IOException, RunFailure {
    String text = read(option, file, "text");
    if (!text.contains(label + "-----") || text.contains("ENCRYPTED")) {
      throw new RunFailure(option + ": want a PEM file with an unencrypted " + label);
    }
    return text;
  }

  private void link(Options options) throws IOException, RunFailure {
    Path authority = options.path("--cacert").orElse(null);
    if (authority != null) {
      files.put("tls/link.pem", pem("--cacert", authority, "CERTIFICATE"));
      settings.put("parley.link.authorities", "tls/link.pem");
    }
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
      String text = read("--passphrase-file", passphrase, "passphrase");
      if (text.isBlank()) {
        throw new RunFailure("--passphrase-file: " + passphrase + " is empty");
      }
      files.put("backup-passphrase", text);
      settings.put(PASSPHRASE_FILE, "backup-passphrase");
    }
    // The backup outlasts this start, so the choice to go without a passphrase must too.
    if (options.settings().containsKey(UNENCRYPTED)) {
      settings.put(UNENCRYPTED, options.settings().get(UNENCRYPTED));
    }
    Path folder = options.path("--backup").orElse(null);
    if (folder != null) {
      String problem = FolderCheck.prepare(folder).orElse(null);
      if (problem != null) {
        String message = "--backup: cannot write to " + folder + ": " + problem;
        // A service manager repeats its options at each start, which must not wait for a share.
        String saved = data.settings(Map.of()).getProperty(DataFolder.BACKUP, "");
        if (!Path.of(saved).normalize().equals(folder)) {
          throw new RunFailure(message);
        }
        System.err.println("warning: " + message);
      }
      settings.put(DataFolder.BACKUP, portable(folder));
      settings.put(CONTINUOUS, "true");
    }
  }

  private String portable(Path path) {
    return path.startsWith(data.path()) ? "./" + data.path().relativize(path) : path.toString();
  }

  private static String read(String option, Path file, String what) throws IOException, RunFailure {
    if (!Files.isReadable(file)) {
      throw new RunFailure(
          "%s: want a file that %s can read, not the %s itself"
              .formatted(option, System.getProperty("user.name"), what));
    }
    return TextFile.read(file);
  }
}
