package io.parley.cli;

import static io.parley.client.testing.LoopbackCluster.json;
import static io.parley.client.testing.LoopbackCluster.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.support.Json;
import io.parley.client.testing.LoopbackCluster;
import io.parley.node.config.Settings;
import io.parley.released.Released;
import io.parley.released.SavedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class AdminCommandsTest extends CommandFixture {
  @Test
  void droppingEntriesNeedsConfirmation() {
    piped(numbers(1, 5), "append s").expect(0);
    String command = "streams set s --retention 2entries";
    piped("y\n", command).expect(6, "3 entries", "--yes");
    typed("\n", command).expect(6, "[y/N]");
    assertEquals(numbers(1, 5), payloads());
    typed("y\n", command).expect(0, "2 entries");
    assertEquals("4\n5\n", payloads());
  }

  @Test
  void limitsReplaceTheOldOnesAndAreNeverGuessed() {
    parley("streams set s --retention 30d,1.5GiB --hard-limit 90min --json")
        .expect(0, "1610612736");
    parley("streams").expect(0, "30d, 1.6 GB", "1h30min");
    assertFalse(
        parley("streams set s --retention 10kB")
            .expect(0, "10.0 kB", "1h30min")
            .out()
            .contains("30d"));
    parley("streams set s --retention 1y").expect(0, "366d");
    assertFalse(parley("streams set s --retention none").expect(0).out().contains("kB"));
    for (String limit : List.of("6M", "6m", "30", "1,000entries", "1d,2d", "1y6m", "")) {
      parley("streams set s --retention", limit).expect(2, "--retention: ");
    }
  }

  @Test
  void totalsThatMayBeTooHighComeWithTheNodesWarning() {
    piped("1\n", "append s").expect(0);
    String plain = parley("streams show s --json").expect(0).out().strip();
    String stream =
        "{'warnings':['may count twice'],'warningCodes':['stream-totals-too-high'],"
            + plain.substring(1);
    cluster.next("/streams/s", json(200, stream));
    assertTrue(parley("streams show s").expect(0).err().contains("may count twice"));
    for (String command : List.of("streams", "streams list s", "streams list --json")) {
      cluster.next("/streams", json(200, "{'items':[%s],'policies':[]}".formatted(stream)));
      assertTrue(parley(command).expect(0).err().contains("may count twice"), command);
    }
    assertEquals("", parley("streams").expect(0).err());
  }

  @Test
  void aPatternIsSetShownAndListedBesideItsStreams() {
    piped(numbers(1, 5), "append a.b").expect(0);
    parley("streams set a.* --retention 2entries")
        .expect(6, "3 entries", "from stream \"a.b\"", "--yes");
    parley("streams set a.* --retention 30d").expect(0, "pattern", "a.*", "30d");
    parley("streams show a.b").expect(0, "policy from", "a.*", "30d");
    parley("streams").expect(0, "POLICY FROM", "PATTERN", "a.*");
    parley("streams list a.b --json").expect(0, "\"policies\"", "\"pattern\"");
    assertFalse(parley("streams set a.b --no-inherit").expect(0, "30d").out().contains("a.*"));
    parley("streams set a.b --inherit").expect(0, "a.*");
  }

  @Test
  void removingAPatternAsksBeforeAnotherDropsEntries() {
    cluster.next(
        "/streams/a.*",
        json(
            409,
            "{'type':'urn:parley:problem:confirmation-required','loss':'This would drop 3 entries from a.b.'}"),
        json(200, "{'pattern':'a.*','erasable':false}"));
    typed("y\n", "streams remove a.*").expect(0, "3 entries", "from a.b", "still forbid erasure");
  }

  @Test
  void aStreamIsRemovedOnlyIfTheNodeAgrees() {
    cluster.next(
        "/streams/s",
        problem(409, "merge-conflict", "still has entries"),
        json(200, "{'name':'s'}"));
    parley("streams remove s").expect(6, "still has entries");
    parley("streams remove s").expect(0, "Removed the stream s");
  }

  @Test
  void anImportSaysWhatItSkippedInLockedStreams() throws IOException {
    cluster.next("/status", json(200, "{'node':'n1'}"));
    cluster.next("/drain", json(200, "{'state':'serving'}"));
    cluster.next(
        "/replica/import",
        json(
            200,
            "{'lockedStreams':[{'stream':'audit','skippedErasures':2,'skippedPolicy':true}],'lockedPatterns':[{'pattern':'a.*','skippedErasures':1}]}"));
    parley("import", SavedFiles.unpack(Released.FORMAT_3.file("h2.zip"), folder).export())
        .expect(0, "audit: skipped 2 erasures and a stricter retention", "a.*: skipped 1 erasure");
  }

  @Test
  void optionsOfAGroupOfCommandsAreNotIgnored() {
    parley("streams --url", cluster.url("n2"), "show", "s").expect(2, "put the options after");
  }

  @Test
  void aPasswordInTheArgumentsIsRefusedAndNotRepeated() {
    for (String command :
        List.of(
            "status --password hunter2",
            "status --password=hunter2",
            "status -phunter2",
            "status -u ann:hunter2",
            "users add ann hunter2",
            "status --url " + cluster.url("n1").replace("//", "//ann:hunter2@"))) {
      assertFalse(parley(command).expect(2).err().contains("hunter2"), command);
    }
  }

  @Test
  void statusShowsProblemsAlsoToAMonitor() {
    cluster.next("/status", json(200, "{'node':'n1','ready':false,'problems':['disk full']}"));
    cluster.next("/cluster", problem(403, "forbidden", "no"));
    parley("status").expect(7, "n1, not ready", "disk full");
  }

  @Test
  void statusShowsTheSizeOnDisk() {
    cluster.next(
        "/status",
        json(200, "{'node':'n1','ready':true,'disk':{'databaseBytes':5000000,'indexBytes':2000}}"));
    cluster.next("/cluster", problem(403, "forbidden", "no"));
    parley("status").expect(0, "5.0 MB, of which 2.0 kB are indexes");
  }

  @Test
  void aDrainSucceedsOnlyWhenItIsSafeToStop() {
    var waiting = json(200, "{'state':'draining','waitingFor':['n2: unreachable']}");
    cluster.next("/drain", waiting, waiting, json(200, "{'state':'drained','safeToStop':true}"));
    parley("drain --wait 0s").expect(7, "n2: unreachable", "until parley drain --cancel");
    parley("drain").expect(0, "n1 is drained");
  }

  @Test
  void aFailedBackupGivesItsCause() {
    cluster.next("/backups", json(200, "{}"), json(202, "{'name':'b','state':'running'}"));
    cluster.next("/backups/b", json(200, "{'state':'failed','error':'disk full'}"));
    parley("backup").expect(3, "disk full");
    String accept = "/backups/loss/accept";
    cluster.next(
        accept,
        json(409, "{'type':'urn:parley:problem:confirmation-required','loss':'Two are gone.'}"));
    parley("backup --accept-loss").expect(6, "Two are gone. To accept that, add --yes");
    cluster.next(accept, json(200, "{}"));
    parley("backup --accept-loss --yes").expect(0, "No warning");
  }

  @Test
  void aSilentOrForeignServerIsNamed() {
    cluster.next("/status", json(200, "<html>"));
    parley("status").expect(3, "is this a Parley node?");
    Semaphore ended = new Semaphore(0);
    cluster.next(
        "/status",
        exchange -> {
          exchange.sendResponseHeaders(200, 9);
          ended.acquireUninterruptibly();
        });
    Run silent = parley("status --timeout 100ms");
    ended.release();
    silent.expect(3, "timed out");
  }

  @Test
  void aFailedExportLeavesOnlyTheOldFile() throws IOException {
    Path file = file("old");
    parley("export", file).expect(2, "--force");
    parley("export --force", folder).expect(2, "regular file");
    cluster.next(
        "/replica/export",
        exchange -> {
          exchange.sendResponseHeaders(200, 100);
          exchange.getResponseBody().write(1);
          exchange.getResponseBody().flush();
          throw new IOException("killed");
        },
        json(200, "not an export"));
    parley("export --force --retry 0s", file).expect(3);
    parley("export --force", file).expect(1, "not saved");
    assertEquals("old", Files.readString(file));
    assertArrayEquals(new String[] {"input"}, folder.toFile().list());
  }

  @Test
  void aBundleHasNoSecretAndNamesWhatIsMissing() throws IOException {
    Map<String, String> given =
        Map.of("parley.db.sync", "false", "parley.sinks.urls", "https://hq.test/PLANTED");
    Settings settings = Settings.read(name -> Optional.ofNullable(given.get(name)), "n1");
    assertEquals(3, settings.changed().size(), "those two and the node's id");
    String body =
        """
    {'ready':false,'settings':%s,'problems':['disk full at PLANTED'],'items':[{'name':'crm',
     'definition':{'PLANTED':1,'name':'PLANTED'},'url':'https://a:PLANTED@b/?PLANTED',
     'error':{'message':'HTTP 503: {PLANTED}'},'reason':'PLANTED','new':['PLANTED']}]}""";
    cluster.otherwise(LoopbackCluster.json(200, body.formatted(Json.write(settings.changed()))));
    cluster.next("/status", LoopbackCluster.problem(503, "not-running", "database PLANTED"));
    cluster.next("/backups", LoopbackCluster.problem(403, "forbidden", "PLANTED"));
    cluster.next("/link", LoopbackCluster.problem(404, "unknown-name", "no link"));
    Path file = folder.resolve("support.zip");
    parley("status --bundle", file).expect(0, "without status, backups");
    StringBuilder all = unzipped(file);
    assertFalse(all.toString().contains("PLANTED"), all::toString);
    for (String kept : List.of("crm", "disk full", "HTTP 503", "not-running", "sync\": \"false")) {
      assertTrue(all.toString().contains(kept), kept);
    }
  }

  @Test
  void aBundleKeepsTheWordsOfAWarningButNotTheUsers() throws IOException {
    Map<String, String> shown =
        Map.of(
            "view \"time\": its periods cannot be closed: miller owes 1200 for {\"key\": not}",
            "view [redacted]: its periods cannot be closed: [redacted] [redacted] [redacted] [redacted] [redacted]",
            "backup: /mnt/ann/backup is full: 12 MiB are free, and a backup must leave 256 MiB. Free some space, or keep fewer backups",
            "backup: [redacted] is full: 12 MiB are free, and a backup must leave 256 MiB. Free some space, or keep fewer backups",
            "hazelcast: alone, though parley.hazelcast.members has [shop.example:5701]; check that they run, and have the same cluster secret and cluster name",
            "hazelcast: alone, though parley.hazelcast.members has [[redacted]]; check that they run, and have the same cluster secret and cluster name",
            "sink \"crm\": HTTP 503 from https://ann:key@hq/?key=no since 2027-01-03T10:00:00Z.",
            "sink [redacted]: HTTP 503 [redacted] [redacted] [redacted] 2027-01-03T10:00:00Z.");
    cluster.otherwise(
        json(200, "{'warnings':%s}".formatted(Json.write(List.copyOf(shown.keySet())))));
    Path file = folder.resolve("support.zip");
    parley("status --bundle", file).expect(0);
    String all = unzipped(file).toString();
    shown.values().forEach(warning -> assertTrue(all.contains('"' + warning + '"'), all));
  }

  private static StringBuilder unzipped(Path file) throws IOException {
    StringBuilder all = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(file))) {
      while (zip.getNextEntry() != null) {
        all.append(new String(zip.readAllBytes(), UTF_8));
      }
    }
    return all;
  }

  @Test
  void theNodesWarningAboutAUserIsPrinted() {
    cluster.next(
        "/users/ann",
        json(200, "{'name':'ann'}"),
        json(200, "{'name':'ann','warning':'cursors have skipped'}"));
    parley("users set ann --read-streams a").expect(0, "warning: cursors have skipped");
  }
}
