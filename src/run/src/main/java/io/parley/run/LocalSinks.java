package io.parley.run;

import io.parley.run.postgres.PostgresBinaries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Prepares the targets to which the sinks of a local cluster deliver entries: a secret that signs
 * webhooks and, on request, a PostgreSQL database as the data source {@code jdbc/dwh}.
 */
final class LocalSinks {
  private static final String SECRETS = "parley.sinks.secrets";
  private static final String DATA_SOURCES = "parley.sinks.data-sources";
  private static final String DATA_SOURCE = "jdbc/dwh";

  private final Map<String, String> settings = new HashMap<>();
  private final Optional<LocalPostgres> database;

  /**
   * @param directory the cluster's
   * @param environment has the login for a database of the user's
   */
  LocalSinks(RunSettings run, Path directory, Map<String, String> environment)
      throws IOException, RunFailure {
    Path home = directory.toAbsolutePath().normalize();
    if (!run.passedOn().containsKey(SECRETS)) {
      Path folder = home.resolve("sink-secrets");
      if (Files.notExists(folder.resolve("hook"))
          && Files.exists(home.resolve("n1/data/parley.mv.db"))) {
        System.out.println(
            "Warning: the secret \"hook\" was missing and is new, so give it to the receivers of your webhooks");
      }
      Directories.createPrivate(folder);
      System.out.println("Secret for webhooks: " + Secrets.webhook(folder.resolve("hook")));
      settings.put(SECRETS, folder.toString());
    }
    this.database =
        run.dwh().equals(RunSettings.LOCAL_DWH) ? Optional.of(start(home)) : Optional.empty();
    if (database.isPresent()) {
      Map<String, String> own = database.get().settings();
      own.forEach((name, value) -> settings.put(name.replace("parley.db.", "dwh."), value));
      System.out.printf(
          "Database of %s: %s, as %s with the password in %s%n",
          DATA_SOURCE, own.get("parley.db.url"), own.get("parley.db.user"), password(home));
    } else if (run.hasDwh()) {
      settings.put("dwh.url", run.dwh());
      Optional.ofNullable(environment.get("DWH_USER")).ifPresent(v -> settings.put("dwh.user", v));
      Optional.ofNullable(environment.get("DWH_PASSWORD"))
          .ifPresent(v -> settings.put("dwh.password", v));
    }
    if (run.hasDwh()) {
      String others = run.passedOn().getOrDefault(DATA_SOURCES, "");
      settings.put(DATA_SOURCES, others.isBlank() ? DATA_SOURCE : others + "," + DATA_SOURCE);
    }
  }

  static Path password(Path home) {
    return home.resolve("postgresql-password");
  }

  private static LocalPostgres start(Path home) throws RunFailure {
    try {
      return LocalPostgres.start(
          PostgresBinaries.in(home.resolve("postgresql")),
          home.resolve("dwh"),
          Secrets.file(password(home)));
    } catch (IOException | UnsupportedOperationException e) {
      throw new RunFailure(
          "%s (%s=%s)".formatted(e.getMessage(), RunSettings.DWH, RunSettings.LOCAL_DWH));
    }
  }

  /** The system properties that every node gets. */
  Map<String, String> settings() {
    return Map.copyOf(settings);
  }

  /** The URL of the database, if it started one. */
  Optional<String> url() {
    return database.map(server -> server.settings().get("parley.db.url"));
  }

  /** Stops the database, if it started one, and keeps its data. */
  void stop() {
    database.ifPresent(LocalPostgres::stop);
  }
}
