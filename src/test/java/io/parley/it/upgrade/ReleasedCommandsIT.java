package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;

import io.parley.access.Role;
import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import io.parley.released.Observations;
import io.parley.released.Released;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the released commands at a node. None may have another exit code, or have lost a field of
 * its JSON or an environment variable. In a command, {@code @} is a unique name, and a word that
 * begins with {@code ./} is a file in the test's folder.
 */
@NullMarked
@Tag(Tier.DEFAULT)
class ReleasedCommandsIT extends ApiTest {
  private static final String NAME = RUN + ".released-commands";
  private static final String PASSWORD = "a password of the tests";

  private final Observations seen = new Observations();
  @TempDir Path folder;

  @Test
  void everyCommandEndsAndPrintsAsInTheRelease() throws IOException {
    String cursor = server.client().replica().getString("cursor");
    appendAndTail();
    streams();
    exports(cursor);
    receipts();
    users();
    logins();
    operations();
    seen.assertCover(Released.withCommandLine(), "commands-at-a-node.txt");
  }

  private void appendAndTail() throws IOException {
    Files.writeString(folder.resolve("lines"), "{\"customer\":\"c\"}\n".repeat(12));
    Files.writeString(folder.resolve("bad"), "{\n");
    json("append @ ./lines --key-field customer");
    run("append @ ./bad");
    json("tail @");
    seen.add("tail @: prints " + run("tail @").out().lines().count() + " lines");
    seen.add("tail @ -n 1 --raw: prints " + run("tail @ -n 1 --raw").out());
    run("tail @ --unknown");
    InputStream failing =
        new InputStream() {
          @Override
          public int read() {
            throw new IllegalStateException("stands for a bug");
          }

          @Override
          public int read(byte[] into, int offset, int length) {
            return read();
          }
        };
    Run crash = Run.reading(failing, admin(), false, "append", NAME);
    seen.add("an internal error: exits with " + crash.code());
  }

  private void streams() {
    String limits = "3650d,1GB,1000000entries";
    json("streams set @ --retention %1$s --hard-limit %1$s --archive %1$s".formatted(limits));
    json("streams show @");
    json("streams list @");
    json("streams", page -> ResponseShapes.only(NAME, page));
    run("streams set @ --retention 1entry");
    run("streams set @ --retention none --hard-limit none --archive none");
    run("streams show @.unknown");
  }

  private void exports(String cursor) throws IOException {
    String export = "export ./export --json --after";
    fields(export, run(export, admin(), cursor), UnaryOperator.identity());
    json("import ./export");
    byte[] whole = Files.readAllBytes(folder.resolve("export"));
    Files.write(folder.resolve("truncated"), Arrays.copyOf(whole, whole.length - 1));
    run("import ./truncated");
  }

  private void receipts() throws IOException {
    JsonObject entry = server.client().append("{}");
    String path =
        "/log/entries/%s/%s/receipt".formatted(entry.getString("origin"), entry.get("sequence"));
    Files.write(
        folder.resolve("receipt"),
        eventually("the entry is signed", () -> api.get(path), one -> one.status() == 200).body());
    Files.write(folder.resolve("policy"), api.get("/tlog/policy?quorum=none").is(200).body());
    String verify = "verify ./receipt --policy ./policy";
    seen.add(verify + " --extract -: prints " + run(verify + " --extract -").out());
    run(verify + " --payload ./lines");
  }

  private void users() {
    Map<String, String> environment = admin();
    environment.put("PARLEY_NEW_PASSWORD", PASSWORD);
    String add = "users add @ --role reader --json";
    fields(add, run(add, environment), UnaryOperator.identity());
    try {
      String password = "users password @ --json";
      fields(password, run(password, environment), UnaryOperator.identity());
      json("users set @ --read-streams a --append-streams a --read-names a --write-names a");
      json("users", page -> ResponseShapes.only(NAME, page));
      json("users list", page -> ResponseShapes.only(NAME, page));
    } finally {
      json("users remove @");
    }
    run("users remove @");
  }

  private void logins() throws IOException {
    Path token =
        Files.writeString(folder.resolve("token"), Tokens.good(Role.READER).replace("Bearer ", ""));
    login("no login", Map.of());
    login(
        "PARLEY_PASSWORD", Map.of("PARLEY_USER", Admin.NAME, "PARLEY_PASSWORD", Admin.password()));
    login("PARLEY_TOKEN_FILE", Map.of("PARLEY_TOKEN_FILE", token.toString()));
    login("no certificate in PARLEY_CACERT", Map.of("PARLEY_CACERT", token.toString()));
  }

  private void login(String name, Map<String, String> variables) {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("PARLEY_URL", server.url());
    Run run = Run.in(environment, false, "streams", "show", NAME);
    seen.add("streams show @ with " + name + ": exits with " + run.code());
  }

  private void operations() {
    ReleasedAdministrationApiIT.awaitBackups(api);
    String backup = json("backup").getString("name");
    json("backup --list", page -> ResponseShapes.only(backup, page));
    // The samples of nodes and origins come with time. ReleasedClusterApiIT has their fields.
    json(
        "status",
        status ->
            Json.createPatchBuilder()
                .replace("/cluster/nodes", JsonValue.EMPTY_JSON_ARRAY)
                .replace("/cluster/origins", JsonValue.EMPTY_JSON_ARRAY)
                .build()
                .apply(status));
    try {
      json("drain --wait 0s");
      json("drain --check");
      eventually("not ready", server.client()::health, health -> health.status() == 503);
      run("status");
    } finally {
      json("drain --cancel");
      server.awaitReady();
    }
  }

  private Map<String, String> admin() {
    return new HashMap<>(
        Map.of(
            "PARLEY_URL", server.url(),
            "PARLEY_USER", Admin.NAME,
            "PARLEY_PASSWORD_FILE", Admin.file().toString()));
  }

  private Run run(String command) {
    return run(command, admin());
  }

  /** The {@code unrecorded} arguments follow the command, and may differ by run. */
  private Run run(String command, Map<String, String> environment, Object... unrecorded) {
    Object[] words =
        Stream.of(command.replace("@", NAME).split(" ", -1))
            .map(word -> word.startsWith("./") ? folder.resolve(word.substring(2)) : word)
            .toArray();
    Run run = Run.in(environment, false, words, unrecorded);
    seen.add(command + ": exits with " + run.code());
    return run;
  }

  private JsonObject json(String command) {
    return json(command, UnaryOperator.identity());
  }

  private JsonObject json(String command, UnaryOperator<JsonObject> part) {
    return fields(command + " --json", run(command + " --json"), part);
  }

  /** Adds the fields of the first line of output, and returns it. */
  private JsonObject fields(String command, Run run, UnaryOperator<JsonObject> part) {
    String line =
        run.out().lines().findFirst().orElseThrow(() -> new AssertionError(command + ": " + run));
    try (JsonReader reader = Json.createReader(new StringReader(line))) {
      JsonObject printed = reader.readObject();
      seen.fields(command + ": $", part.apply(printed));
      return printed;
    }
  }
}
