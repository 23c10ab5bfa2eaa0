package io.parley.run.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Writes the file {@code env}, which sets a POSIX shell up for a local cluster. */
public final class Shell {
  /** Runs in a subshell, which forgets the cluster's password before it calls another machine. */
  private static final String PARLEY =
      """
      parley() (
        previous=''
        url=${PARLEY_URL:-http://127.0.0.1:8080}
        for argument in "$@"; do
          [ "$previous" != --url ] || url=$argument
          case $argument in --url=*) url=${argument#--url=} ;; esac
          previous=$argument
        done
        case $url in
          http://127.0.0.1:* | http://localhost:*) ;;
          *) [ "${PARLEY_PASSWORD_FILE:-}" != %s ] || unset PARLEY_PASSWORD_FILE ;;
        esac
        exec %s -jar %s "$@"
      )
      """;

  private final StringBuilder text = new StringBuilder();
  private final Path home;
  private final Path build;
  private final String passwordFile;

  /**
   * Defines what every cluster has.
   *
   * @param addresses the root URL of each node and shop, by its name
   * @param home the cluster's folder
   * @param build the folder of the WAR and the jars
   * @param password the file with admin's password, unless the user has supplied the users
   */
  public Shell(Map<String, String> addresses, Path home, Path build, Optional<Path> password) {
    this.home = home;
    this.build = build;
    this.passwordFile = password.map(Path::toString).orElse("");
    export("CLUSTER", home);
    addresses.forEach((name, address) -> export(name.toUpperCase(Locale.ROOT), address));
    String first = Objects.requireNonNull(addresses.get("n1"));
    export("A", first + "/parley/api/v1");
    export("B", addresses.getOrDefault("n2", first) + "/parley/api/v1");
    export("PARLEY_URL", first);
    password.ifPresent(
        file -> {
          export("PARLEY_USER", "admin");
          export("PARLEY_PASSWORD_FILE", file);
          export("CURL_HOME", home);
        });
    define("api", "curl -sS -w '\\n' -H 'Content-Type: application/json'");
  }

  /** Adds the command {@code sql}, for the database of the sinks. */
  public void addSql(String url, String user, Path password, Path drivers) {
    define(
        "sql",
        "%s -cp %s %s %s %s %s"
            .formatted(
                quoted(ClassArchive.JAVA),
                quoted(build.resolve("parley-classes.jar") + ":" + drivers.resolve("*")),
                Sql.class.getName(),
                quoted(url),
                quoted(user),
                quoted(password)));
  }

  /** Returns the command that loads the file. */
  public String write() throws IOException {
    defineParley();
    Path file = home.resolve("env");
    Files.writeString(file, text);
    return ". " + quoted(file);
  }

  private void defineParley() {
    Path jar = build.resolve("parley-cli.jar");
    StringBuilder java = new StringBuilder(quoted(ClassArchive.JAVA));
    for (String option : ClassArchive.create(jar, home.resolve("parley-cli.jsa"))) {
      java.append(' ').append(quoted(option));
    }
    text.append(PARLEY.formatted(quoted(passwordFile), java, quoted(jar)));
  }

  public void export(String name, Object value) {
    text.append("export ").append(name).append('=').append(quoted(value)).append('\n');
  }

  private void define(String name, String command) {
    text.append(name).append("() { ").append(command).append(" \"$@\"; }\n");
  }

  public static String quoted(Object value) {
    return "'" + value.toString().replace("'", "'\\''") + "'";
  }
}
