package io.parley.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives each node of the launcher its folder and settings. A <b>shop</b> is a demonstration site
 * that links to the main cluster. It is a cluster of its own, so its folder has the same layout.
 */
final class Layout {
  static final String ADMIN_PASSWORD = "parley.admin-password-file";

  /** Prefixes of the settings that describe one cluster, and so do not reach the shops. */
  private static final List<String> OF_ONE_CLUSTER =
      List.of(
          "parley.cluster.",
          "parley.archive.",
          "parley.backup.folder",
          "parley.hazelcast.advertised",
          "parley.http.advertised",
          "parley.http.playground",
          "parley.tlog.witnesses");

  private final RunSettings settings;
  private final Path directory;

  Layout(RunSettings settings, Path directory) {
    this.settings = settings;
    this.directory = directory.toAbsolutePath();
  }

  /** Whether the command chooses the administrator's password. */
  boolean hasOwnAdmin() {
    return !settings.passedOn().containsKey(RunSettings.USERS_FILE)
        && !settings.passedOn().containsKey(ADMIN_PASSWORD);
  }

  Path adminPassword() {
    String given = settings.passedOn().get(ADMIN_PASSWORD);
    return given == null ? directory.resolve("admin-password") : Path.of(given);
  }

  Path tokenFile(String shop) {
    return folder(shop).resolve("token");
  }

  private Path folder(String shop) {
    return directory.resolve("sites").resolve(shop);
  }

  /** Creates the missing folders and secrets. Returns the main cluster's nodes, then the shops'. */
  List<NodeSpec> create() throws IOException {
    Map<String, String> given = new HashMap<>(settings.passedOn());
    if (hasOwnAdmin()) {
      Path password = Secrets.file(adminPassword());
      given.put(ADMIN_PASSWORD, password.toString());
      Secrets.curl(directory, "admin", password);
    }
    Map<String, String> main = new HashMap<>(given);
    if (settings.demo()) {
      main.putIfAbsent(
          "parley.http.playground",
          IntStream.range(0, settings.nodes())
              .mapToObj(settings::address)
              .collect(Collectors.joining(",")));
    }
    List<NodeSpec> nodes = new ArrayList<>(cluster(directory, 0, settings.nodes(), main));
    for (String shop : settings.shops()) {
      Map<String, String> own = new HashMap<>(given);
      own.keySet().removeIf(name -> OF_ONE_CLUSTER.stream().anyMatch(name::startsWith));
      own.put(RunSettings.LINK_URL, settings.address(0) + "/parley");
      own.put(RunSettings.TOKEN_FILE, tokenFile(shop).toString());
      nodes.addAll(cluster(Files.createDirectories(folder(shop)), nodes.size(), 1, own));
    }
    return nodes;
  }

  private List<NodeSpec> cluster(Path home, int first, int size, Map<String, String> given)
      throws IOException {
    Map<String, String> shared = new HashMap<>(given);
    shared.putIfAbsent(
        "parley.hazelcast.members",
        IntStream.range(first, first + size)
            .mapToObj(index -> "127.0.0.1:" + settings.ports(index).get(2).number())
            .collect(Collectors.joining(",")));
    if (shared.keySet().stream().noneMatch(name -> name.startsWith("parley.cluster."))) {
      shared.put("parley.cluster.secret-file", Secrets.file(home.resolve("secret")).toString());
    }
    if ((settings.databaseInUse() == Database.H2 || shared.containsKey("parley.backup.continuous"))
        && !shared.containsKey("parley.backup.folder")) {
      shared.put(
          "parley.backup.folder", Files.createDirectories(home.resolve("backups")).toString());
    }
    if (shared.containsKey("parley.backup.continuous")) {
      shared.put("parley.backup.home", home.toString());
    }
    if (!shared.containsKey("parley.archive.url")) {
      shared.put("parley.archive.url", Files.createDirectories(home.resolve("archive")).toString());
    }
    Path databasePassword = home.resolve("database-password");
    // H2 fixes the password when it creates a database, so an existing one keeps its own.
    if (!shared.containsKey("parley.db.password")
        && (Files.exists(databasePassword) || Files.notExists(home.resolve("n1")))) {
      shared.put("parley.db.password", Files.readString(Secrets.file(databasePassword)).strip());
    }
    List<NodeSpec> nodes = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String id = "n" + (i + 1);
      Map<String, String> own = new HashMap<>(shared);
      own.putIfAbsent("parley.tlog.key-file", home.resolve(id + ".key").toString());
      own.putIfAbsent("parley.http.advertised", settings.address(first + i));
      nodes.add(new NodeSpec(id, home.resolve(id), settings.ports(first + i), own, false));
    }
    return nodes;
  }
}
