package io.parley.it.upgrade;

import static io.parley.it.support.Eventually.eventually;
import static io.parley.it.upgrade.Calls.items;
import static io.parley.it.upgrade.Calls.send;

import io.parley.access.Role;
import io.parley.cli.Run;
import io.parley.it.Tier;
import io.parley.it.api.ApiTest;
import io.parley.it.support.Admin;
import io.parley.it.support.NodeClient;
import io.parley.it.support.Receiver;
import io.parley.it.support.SinkTargets;
import io.parley.it.support.Tokens;
import io.parley.released.Observations;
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
import java.util.List;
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
    registers();
    counters();
    setsAndMaps();
    checkpoints();
    views();
    groups();
    sinks();
    sites();
    json("erase --key c --stream @ --reason asked");
    seen.assertCover("commands-at-a-node.txt");
  }

  @Test
  @Tag(Tier.FULL)
  void everyCommandForBillingEndsAndPrintsAsInTheRelease() throws IOException {
    write("rows.csv", "id,who,n\n1,c,2\n2,c,3\n");
    write("corrected.csv", "id,who,n\n1,c,4\n");
    write("view", "{'streams':['@.b'],'period':'month','values':{'n':{'sum':'/n'}}}");
    json("append @.b ./rows.csv --id-field id --key-field who --dry-run");
    json("append @.b ./rows.csv --id-field id --key-field who");
    json("append @.b ./corrected.csv --id-field id --key-field who --replace --reason typo");
    json("append @.b --loads");
    json("correct @.b --id 2 --set n=5 --reason typo");
    json("correct @.b --id 2 --void --reason returned");
    json("correct @.b --list");
    run("correct @.b --id 9 --void --reason unknown");
    try {
      run("views define @.b ./view");
      json("totals @.b --by key --filter n>0");
      json("thresholds set @.b t --value n --at 1000 --key c");
      json("thresholds list @.b");
      json("thresholds usage @.b --key c");
      json("thresholds delete @.b t");
      json("tokens link --view @.b --key c");
      json("tokens link --view @.b --key c --shows totals");
      json("views formula @.b twice=n*2 --label Twice");
      json("views formula @.b twice --delete");
    } finally {
      run("views delete @.b --yes");
    }
    json("append @.b --undo ./rows.csv");
    run("append @.c ./rows.csv");
    json("append @.c ./corrected.csv --supersede ./rows.csv");
    json("backup --confirm-restore");
    String id = json("tokens create released-command --role reader").getString("id");
    json("tokens list", page -> ResponseShapes.only(id, page));
    run("tokens revoke", admin(), id);
    json("tokens revoke-all sso:leaver");
    seen.assertCover("commands-for-billing.txt");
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
    json("policy");
    json("policy -o ./saved-policy");
    String name = entry.getString("origin") + "/" + entry.get("sequence");
    for (String receipt : List.of("receipt --json", "receipt -o ./saved-receipt --json")) {
      fields(receipt, run(receipt, admin(), name), UnaryOperator.identity());
    }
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

  private void registers() {
    json("registers set @ 1");
    json("registers get @");
    json("registers list @");
    json("registers delete @");
    run("registers get @");
  }

  private void counters() {
    json("counters add @ 2");
    enableFloors();
    run("counters add @ --at-least 0 -- -3");
    json("counters get @");
    json("counters list @");
    json("counters expire @.idle. 1h");
    json("counters expiries", page -> ResponseShapes.only(NAME, page));
    run("counters keep @.idle.");
    json("counters reset @");
  }

  private void setsAndMaps() {
    json("sets add @ a");
    run("sets add @ a --if-absent");
    json("sets get @ a");
    json("sets members @");
    json("sets list @");
    json("sets remove @ a");
    run("sets get @ a");
    json("maps put @ a 1");
    json("maps get @ a");
    json("maps entries @");
    json("maps list @");
    json("maps remove @ a");
    run("maps get @ a");
  }

  private void checkpoints() {
    json("checkpoints open @ --expect n1 --wait");
    try {
      json("checkpoints show @");
      json("checkpoints verify @");
      run("registers set @.undone wrong");
      run("checkpoints diff @ --name @.undone");
      run("checkpoints revert @ --name @.undone");
      run("checkpoints revert @ --name @.undone --yes");
      run("registers get @.undone");
    } finally {
      json("checkpoints delete @");
    }
    run("checkpoints show @");
  }

  private void views() throws IOException {
    write("calls", "{'at':'2020-01-05T10:00:00Z','who':'c','n':2}\n{}\n");
    write(
        "view",
        """
        {'streams':['@.v'],'time':'/at','key':'/who','period':'month',
         'fields':{'who':'/who'},'values':{'n':{'sum':'/n'}}}
        """);
    run("append @.v ./calls");
    json("views define @ ./view --dry-run");
    try {
      json("views define @ ./view");
      partialJson("totals @ --window month --by key,who");
      json("search @ --key c");
      json("views rejected @");
      json("views show @");
      json("views list", page -> ResponseShapes.only(NAME, page));
      run("totals @ --by unknown");
      statements();
    } finally {
      json("views delete @");
    }
    run("totals @");
  }

  private void statements() {
    removeAbsentMembers();
    partialJson("statement @ 2020-01 --unbilled");
    run("close @ 2200-01");
    partialJson("close @ 2020-01");
    json("periods @");
    json("statement @ 2020-01");
    run("statement @ 2020-01 --csv -o ./statement.csv");
    json("statement @ 2020-01 --key c --entries --receipt ./statement");
    run("verify ./statement --policy ./policy");
    run("statement @ 2020-01 2");
  }

  private void groups() {
    NodeClient node = server.client();
    String group = "/groups/" + NAME;
    String member = group + "/members/a";
    String definition = "{'streams':['%s'],'partitions':1,'maxTries':1,'lease':'1h'}";
    send(node, "PUT", group, definition.formatted(NAME)).expect(201);
    try {
      send(node, "PUT", member, "{}").expect(200);
      JsonObject page = send(node, "POST", member + "/poll", "{}").expect(200).json();
      String failure =
          "{'epoch':%s,'ref':%s,'error':'no'}"
              .formatted(page.get("epoch"), items(page).get(0).get("ref"));
      send(node, "POST", member + "/failures", failure).expect(200);
      json("groups list", list -> ResponseShapes.only(NAME, list));
      json("groups show @");
      parked("groups");
      json("groups save @ ./savepoint");
      json("groups load @ ./savepoint");
    } finally {
      node.call("DELETE", group, null, null);
    }
    run("groups show @");
  }

  private void parked(String command) {
    json(command + " parked @");
    json(command + " replay @ --all");
    json(command + " discard @ --all --yes");
  }

  private void sinks() throws IOException {
    Receiver.Hook hook = SinkTargets.hook();
    write(
        "sink",
        "{'streams':['@.v'],'paused':true,'park':true,'webhook':{'url':'%s','secret':'%s'}}"
            .formatted(hook.url(), SinkTargets.SECRET));
    try {
      json("sinks define @ ./sink");
      json("sinks show @");
      json("sinks list", page -> ResponseShapes.only(NAME, page));
      json("sinks pause @");
      json("sinks rewind @ beginning");
      json("sinks test @");
      hook.respondWith(422);
      run("sinks test @");
      json("sinks resume @");
      eventually(
          "both entries are parked",
          () -> api.get("/sinks/" + NAME).json(),
          sink -> sink.getInt("parked") == 2);
      parked("sinks");
    } finally {
      json("sinks delete @");
    }
    run("sinks show @");
  }

  /** A site's name cannot have the dot of {@code @}. {@link ReleasedLinkIT} has a real link. */
  private void sites() {
    try {
      json(
          "sites templates define released-shop --up @.up --down @.down --registers @ --quota 5MB");
      json("sites templates show released-shop");
      json("sites templates list", page -> ResponseShapes.only(NAME, page));
      json("sites define released-shop --template released-shop");
      json("sites show released-shop");
      json("sites list", page -> ResponseShapes.only(NAME, page));
      json("sites keys released-shop");
      run("sites resync released-shop");
      json("sites revoke released-shop");
      json("sites token released-shop -o ./site.token");
    } finally {
      json("sites delete released-shop");
      json("sites templates delete released-shop");
    }
    run("sites show released-shop");
    run("link");
  }

  /** The JSON has single quotes. */
  private void write(String file, String json) throws IOException {
    Files.writeString(folder.resolve(file), json.replace('\'', '"').replace("@", NAME));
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

  /** For a command that leaves out a rejected entry, and is refused without the option. */
  private void partialJson(String command) {
    Run.in(admin(), false, (Object[]) command.replace("@", NAME).split(" ", -1))
        .expect(6, "--partial");
    String recorded = command + " --json";
    fields(recorded, run(recorded, admin(), "--partial"), UnaryOperator.identity());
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
