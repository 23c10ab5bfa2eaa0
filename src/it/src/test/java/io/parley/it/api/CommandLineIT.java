package io.parley.it.api;

import static io.parley.it.support.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.parley.cli.Run;
import io.parley.cli.remote.Fields;
import io.parley.cli.support.Exit;
import io.parley.it.Tier;
import io.parley.it.support.Admin;
import io.parley.it.support.Tokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every command for people, against a real node. */
@NullMarked
@Tag(Tier.DEFAULT)
class CommandLineIT extends ApiTest {
  private final String name = "cli" + UUID.randomUUID();
  @TempDir Path folder;

  private Run parley(Object... arguments) {
    return Run.in(
        Map.of(
            "PARLEY_URL",
            server.url(),
            "PARLEY_USER",
            Admin.NAME,
            "PARLEY_PASSWORD_FILE",
            Admin.file().toString()),
        false,
        arguments);
  }

  private static String numbers(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(n -> n + "\n").collect(Collectors.joining());
  }

  private Path file(int lines) throws IOException {
    return Files.writeString(folder.resolve("sales 100%.jsonl"), numbers(1, lines));
  }

  private static Fields json(Run run) {
    return Fields.parse(run.expect(0).out()).orElseThrow();
  }

  /** The line is split at spaces, and @ stands for this test's name. */
  private Run line(String line, Object... more) {
    return parley(line.replace("@", name).split(" ", -1), more);
  }

  @Test
  void countersAreExactAndHiddenFromAUserWhoOnlyWrites() throws IOException {
    line("counters add @/ü 9007199254740995").expect(0, "now 9007199254740995");
    line("counters add @/ü -3").expect(0, "now 9007199254740992");
    String jwt = Tokens.restricted("writeNames=" + name).replace("Bearer ", "");
    Path token = Files.writeString(folder.resolve("token"), jwt);
    assertFalse(line("counters add @/ü --token-file", token).expect(0).out().contains("now"));
    line("counters get @/ü --token-file", token).expect(3, name);
    line("counters --json --token-file", token).expect(0, "[]");
    line("counters list @").expect(0, "/ü  9007199254740993");
    line("counters reset @/ü").expect(0, "Reset the counter");
    line("counters get @/ü").expect(6, name);
    for (String key : List.of("..", "./run.sh", "CORP\\ann")) {
      line("sets add @.paths " + key).expect(0);
      line("sets remove @.paths " + key).expect(0, key);
    }
    line("sets list @.paths --json").expect(0, "[]");
  }

  @Test
  void aMapShowsItsRivalsUntilAWriteResolvesThem() {
    String read = json(line("maps put @/ü jam 1 --if-absent --json")).text("stamp");
    line("maps put @/ü jam 2 --replaces", read).expect(0, "Wrote the key jam");
    line("maps put @/ü jam 3 --replaces", read).expect(0, "has a rival");
    assertEquals("3\n", line("maps get @/ü jam").expect(0, "latest of 2").out());
    assertEquals(3, line("maps conflicts @").expect(0, "  2\n", "  3\n").out().lines().count());
    String version = json(line("maps get @/ü jam --json")).text("version");
    line("maps get @/ü jam --all").expect(0, "Version: " + version, "  2\n", "  3\n");
    line("maps put @/ü jam 5 --nodes 1 --if-match", version).expect(0);
    assertEquals(List.of(), json(line("maps conflicts @ --json")).objects("items"));
    line("maps remove @/ü jam").expect(0, "Removed the key jam");
    line("maps get @/ü jam").expect(6, "jam");

    line("sets add @ ann --expires 1h").expect(0, "which expires at");
    line("sets members @").expect(0, "ann");
    line("sets remove @ ann").expect(0, "Removed the member ann");
    line("sets remove @ ann").expect(0, "Nothing was removed");
  }

  @Test
  void aCheckpointIsTakenProvedAndRemoved() throws IOException {
    String root = json(line("checkpoints open @ --expect n1 --wait --json")).text("combinedRoot");
    line("checkpoints show latest").expect(0, name + ", complete", root);
    line("checkpoints").expect(0, name);
    line("checkpoints verify @").expect(0, name + " match");
    Path state = folder.resolve("state");
    line("checkpoints state latest n1 -o", state).expect(0);
    Path proof = Files.writeString(folder.resolve("proof"), line("checkpoints proof @ n1").out());
    line("verify --id @", proof, "--root", root, "--state", state).expect(0, "proved");
    line("checkpoints open @ --expect n1 --wait").expect(0, "existed already", "It is complete");
    line("checkpoints delete @").expect(0, "removed");
  }

  @Test
  void aSeriesIsListedProvedAndGivenAPolicy() throws IOException {
    line("checkpoints policy --series @/eu --retain 77 --within 1h").expect(0, "77");
    assertFalse(
        json(line("checkpoints open @ --series @/eu --expect till --json")).flag("existed"));
    line("checkpoints verify @").expect(1, "has no states");
    api.call("PUT", "/checkpoints/" + name + "/nodes/till?logicalTime=1", bytes("a state")).is(201);
    assertFalse(line("checkpoints list").expect(0).out().contains(name));
    line("checkpoints list --series @/eu").expect(0, name);
    line("checkpoints list --all").expect(0, "SERIES", name + "/eu");
    line("checkpoints verify latest --series @/eu").expect(0, name + " match");
    line("checkpoints show @ --series @/eu").expect(2, "only with latest");
    String root = json(line("checkpoints show latest --series @/eu --json")).text("combinedRoot");
    Path state = folder.resolve("state");
    line("checkpoints state @ till -o", state).expect(0);
    String text = line("checkpoints proof @ till").out();
    Path proof = Files.writeString(folder.resolve("proof"), text);
    line("verify", proof, "--root", root, "--state", state).expect(0, "of series " + name + "/eu");
    Files.writeString(proof, text.replace("/eu", "/us"));
    line("verify", proof, "--root", root, "--state", state).expect(1, "opening in the header");
    assertFalse(line("checkpoints policy --series @/eu --reset").expect(0).out().contains("77"));
    line("checkpoints delete @").expect(0, "removed");
  }

  @Test
  void aRevertShowsItsChangesFirstAndLeavesLaterOnesAlone() {
    line("registers set @.tea 3.50").expect(0);
    line("counters add @.sold 12").expect(0);
    line("checkpoints open @ --expect n1 --wait").expect(0);
    line("registers delete @.tea").expect(0);
    line("counters add @.sold 1000").expect(0);
    line("checkpoints values @ --name @.tea").expect(0, "3.50", "1 item in the snapshot of n1");
    line("checkpoints diff @ --prefix @ --type counter").expect(0, "1012", "1 item changed");
    line("checkpoints diff @ --to @").expect(0, "0 items changed");
    line("checkpoints diff @ --type gauge").expect(Exit.USAGE.code, "gauge");
    line("checkpoints revert @").expect(Exit.USAGE.code, "--prefix");

    // This node is one of three, and runs alone. So only RevertIT can revert a counter.
    line("registers set @.new 1").expect(0);
    String revert = "checkpoints revert @ --prefix @ --type register";
    Run shown = line(revert + " --json").expect(6, "nothing was changed");
    String last = shown.out().lines().reduce("", (earlier, later) -> later);
    String preview = Fields.parse(last).orElseThrow().object("end").text("preview");
    line("registers set @.new later").expect(0);
    line("checkpoints revert @ --preview", preview).expect(6, "Reverted 1 item, and left 1 item");
    line("registers get @.tea").expect(0, "3.50");
    line(revert + " --yes").expect(0, "later", "Reverted 1 item");
    line("registers get @.new").expect(6);
    line("checkpoints delete @").expect(0);
  }

  @Test
  void aLinkHasThePublicUrlAndNotTheCallers() {
    api.call("PUT", "/views/" + name, bytes("{\"streams\":[\"none\"]}"), "Content-Type", JSON);
    String other = server.url().replace("127.0.0.1", "localhost");
    line("tokens link --view @ --key k --url", other).expect(0, server.url() + "/parley/page/");
    api.call("DELETE", "/views/" + name, null).is(204);
  }

  @Test
  void peersAndGossipAreChanged() {
    line("peers add @").expect(0, "Registered");
    line("checkpoints open @ --expect @ --within 100ms --wait").expect(6, "expired, and lacks");
    line("peers remove @ --json").expect(0, "removed");
    line("peers").expect(0, name);
    line("gossip split @").expect(0, "Split from " + name);
    line("gossip heal --json").expect(0, "\"splitFrom\":[]");
    line("gossip set --fanout 65").expect(2, "fanout");
    line("gossip set --no-paused").expect(0, "running");
  }

  @Test
  void entriesAreAppendedReadAndLimited() throws IOException {
    parley("append", name, file(5), "--progress").expect(0, "Appended 5 entries", "100%");
    parley("append", name, file(1100), "--nodes", "1").expect(0, "skipped 5");
    assertEquals(numbers(51, 1100), parley("tail", name, "-n", 1050, "--raw").expect(0).out());
    assertEquals(
        numbers(1, 1100), parley("tail", name, "--from-beginning", "--raw").expect(0).out());
    parley("streams", "list", name).expect(0, "1,100");
    parley("streams", "set", name, "--retention", "1entry").expect(6, "--yes");
    parley("streams", "set", name, "--archive", "0entries").expect(2, "none for no limit");
    parley("streams", "set", name, "--retention", "3650d", "--archive", "30d", "--yes").expect(0);
    parley("streams", "show", name).expect(0, "3650d", "30d");
    parley("streams", "set", name, "--retention", "none", "--archive", "none").expect(0);
    parley("streams", "show", name + "x").expect(6, name);
  }

  @Test
  void aRotatedFileIsAppendedOnceAndACursorFollowsIt() throws IOException {
    Path log = Files.writeString(folder.resolve("app.log"), "1\n2\n");
    Object[] tail = {"tail", name, "--raw", "--cursor-file", folder.resolve("cursor")};
    parley("append", name, log).expect(0);
    assertEquals("1\n2\n", parley(tail, "--from", "1h").expect(0).out());
    Path rotated = Files.writeString(folder.resolve("app.log.1"), "1\n2\n3\n");
    parley("append", name, rotated, Files.writeString(log, "4\n5"), "--growing").expect(0);
    parley("append", name, Files.writeString(log, "4\n50\n"), rotated).expect(0);
    assertEquals("", parley(tail, "--to", "1h").expect(0).out());
    assertEquals("3\n4\n50\n", parley(tail, "--from", "0s").expect(0).out());
  }

  @Test
  void anExportIsImportedUnlessItIsTruncated() throws IOException {
    String cursor = api.get("/replica").is(200).json().getString("cursor");
    parley("append", name, file(3)).expect(0);
    Path export = folder.resolve("n1.parley");
    assertEquals(3, json(parley("export", export, "--after", cursor, "--json")).number("entries"));
    parley("import", export).expect(0, "Imported the export of n1 into n1", "already had");
    byte[] whole = Files.readAllBytes(export);
    Files.write(export, Arrays.copyOf(whole, whole.length - 1));
    parley("import", export).expect(1, "byte");
  }

  @Test
  void aBackupIsWrittenOrItsObstacleNamed() {
    Fields backups = json(parley("backup", "--list", "--json"));
    if (!backups.flag("available")) {
      parley("backup").expect(6, backups.text("reason"));
      return;
    }
    Fields backup = json(parley("backup", "--json"));
    assertEquals(
        backup.number("bytes"),
        Path.of(backups.text("folder"), backup.text("name")).toFile().length());
    parley("backup", "--list").expect(0, backup.text("name"), "complete");
  }

  @Test
  void aLoneNodeIsNeverSafeToStop() throws IOException {
    parley("append", name, file(1)).expect(0);
    try {
      parley("drain", "--wait", "0s").expect(7, "n1 is draining");
      eventually("not ready", () -> parley("status"), run -> run.code() != 0).expect(7, "drain");
    } finally {
      parley("drain", "--cancel").expect(0, "n1 is serving");
    }
    server.awaitReady();
    parley("status").expect(0, "n1, ready", "DIGEST", "archive");
    parley("status", "--bundle", folder.resolve("support.zip")).expect(0, "support.zip\n");
  }

  @Test
  @Tag(Tier.FULL)
  void aUserIsAddedRestrictedAndRemoved() throws IOException {
    Path password = Files.writeString(folder.resolve("password"), "the first password\r\n");
    Object[] append = {"append", name, file(2), "-u", name, "--password-file", password};
    parley(
            "users",
            "add",
            name,
            "--role",
            "writer",
            "--append-streams",
            name,
            "--new-password-file",
            password)
        .expect(0, "all nodes");
    try {
      parley("users", "add", name, "--role", "admin").expect(6, "already exists");
      parley("users").expect(0, "appendStreams=" + name);
      parley(append).expect(3, "append/" + name, "--unchecked");
      parley(append, "--unchecked", "--source", name).expect(0, "Appended 2");
      parley(
              "users",
              "set",
              name,
              "--append-streams",
              name,
              "--read-names",
              "append/",
              "--write-names",
              "append/")
          .expect(0, "writeNames=append/");
      Files.writeString(password, "the second password");
      parley("users", "password", name, "--new-password-file", password).expect(0);
      parley(append).expect(0, "Appended 2");
      parley("users", "set", name, "--role", "reader", "--unrestricted")
          .expect(0, "reader", "unrestricted");
    } finally {
      parley("users", "remove", name).expect(0, "Removed");
    }
    parley("users", "remove", name).expect(6, "no user");
  }
}
