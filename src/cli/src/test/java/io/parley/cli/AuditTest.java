package io.parley.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.Gson;
import io.parley.Modules;
import io.parley.Program;
import io.parley.it.Tier;
import io.parley.tlog.SignedNote;
import io.parley.tlog.VerifierKey;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What an audit proves, finds and remembers. */
@NullMarked
class AuditTest extends AuditFixture {
  private SampleLog copy() {
    return new SampleLog(folder.resolve("copy"), 1);
  }

  @Test
  void growthIsProvedAcrossTheEdgesOfTiles() {
    audit(log.growTo(1, "a").folder).expect(0, "1 entry, read from the start, witnesses: 1");
    int old = 1;
    for (int size : new int[] {2, 255, 256, 257, 512, 700, 65_535, 65_536, 65_537, 66_000}) {
      audit(log.growTo(size, "a").folder)
          .expect(
              0,
              "grew from " + old + ",",
              " " + (size - old == 1 ? "1 entry" : (size - old) + " entries") + " checked");
      old = size;
    }
  }

  @Test
  void onlyWhatIsNewIsReadUnlessToldOtherwise() {
    log.growTo(600, "a");
    assertEquals(
        "0/000 0/001 0/002.p/88 1/000.p/2 entries/000 entries/001 entries/002.p/88", tilesRead());
    assertEquals("", tilesRead());
    log.growTo(610, "a");
    assertEquals("0/002.p/98 1/000.p/2 entries/002.p/98", tilesRead());
    assertEquals(
        "0/000 0/001 0/002.p/98 1/000.p/2 entries/000 entries/001 entries/002.p/98",
        tilesRead("--full"));
  }

  private String tilesRead(Object... options) {
    node.requests.clear();
    audit(node.url(), options).expect(0);
    return node.requests.stream()
        .filter(path -> path.contains("/tile/"))
        .map(path -> path.replaceFirst(".*/tile/", ""))
        .sorted()
        .collect(Collectors.joining(" "));
  }

  @Test
  void damageAtAnyLevelIsNamedAndIsNoContradiction() throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    log.growTo(66_100, "a");
    for (String tile :
        List.of(
            "0/001",
            "0/018",
            "0/258.p/52",
            "1/000",
            "1/001.p/2",
            "2/000.p/1",
            "entries/002",
            "entries/258.p/52")) {
      String path = "tile/" + tile;
      byte[] good = Files.readAllBytes(log.folder.resolve(path));
      byte[] flipped = good.clone();
      flipped[good.length - 1] ^= 1;
      for (byte[] bad :
          List.of(
              flipped,
              Arrays.copyOf(good, good.length - 32),
              Arrays.copyOf(good, good.length + 32))) {
        log.write(path, bad);
        audit(log.folder).expect(1, "FAILED " + log.name, path);
      }
      Files.delete(log.folder.resolve(path));
      audit(log.folder).expect(3, path + ": not found");
      log.write(path, good);
    }
    audit(log.folder).expect(0, "grew from 300");
  }

  @Test
  void damageThatAFullAuditFoundIsNotSkippedNextTime() {
    audit(log.growTo(300, "a").folder).expect(0);
    log.write("tile/0/000", new byte[8192]);
    audit(log.folder, "--full").expect(1, "tile/0/000");
    audit(log.folder).expect(1, "tile/0/000");
  }

  @Test
  void aSignedEntryInTheWrongPlaceFails() {
    log.growTo(3, "a").add(log.entry(7, "a").canonical()).publish();
    audit(log.folder).expect(1, "entry 3 is signed but invalid");
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 301, 900})
  void aContradictionIsKeptAndReportedUntilItIsForgotten(int size) throws IOException {
    audit(log.growTo(300, "a").folder).expect(0);
    SampleLog fork = copy().growTo(299, "a").growTo(size, "b");
    fork.write("checkpoint", fork.head(false).toString().getBytes(UTF_8));
    Run run = audit(fork.folder, "--retry", "0s").expect(1, "CONTRADICTION " + log.name);
    Path evidence =
        Path.of(run.out().lines().findFirst().orElseThrow().replaceFirst(".* are in ", ""));
    audit(node.url()).expect(1, "found earlier", evidence.toString());
    audit(node.url(), "--forget", "n1").expect(2, "no log named n1");
    audit(node.url(), "--forget", log.name).expect(0, "from the start");
    assertEquals(log.head(true) + "\n" + fork.head(false), Files.readString(evidence));
  }

  @Test
  void aLaggingNodeIsNoContradiction() {
    audit(log.growTo(600, "a").folder).expect(0);
    SampleLog lagging = copy();
    audit(lagging.growTo(100, "a").folder).expect(4, "BEHIND", "100 entries", "had 600");
    audit(lagging.growTo(599, "a").folder).expect(4, "BEHIND");
    audit(lagging.growTo(600, "a").folder).expect(0, "unchanged");
    try (AuditState kept = AuditState.open(state, null)) {
      assertEquals(1, kept.logs().get(log.name).heads().size());
    }
  }

  @Test
  void aShorterForkIsFoundByTheNextAuditOfTheLongerLog() {
    audit(log.growTo(600, "a").folder).expect(0);
    audit(copy().growTo(100, "b").folder).expect(4, "BEHIND");
    audit(node.url()).expect(1, "CONTRADICTION", "size 600", "size 100");
  }

  @Test
  void aHeadIsRememberedEvenIfItsTilesAreWithheld() throws IOException {
    Files.delete(log.growTo(5, "a").folder.resolve("tile/0/000.p/5"));
    audit(log.folder).expect(3);
    audit(copy().growTo(9, "b").folder).expect(1, "CONTRADICTION");
  }

  @Test
  void aHeadOfAnUnknownKeyIsNotRemembered() {
    log.growTo(5, "a");
    VerifierKey other =
        new VerifierKey(
            "parley/n1", VerifierKey.Type.SIGNATURE, SampleLog.key("other").publicKey());
    Run.of("audit", node.url(), "--key", other, "--state", state).expect(1, "FAILED", "key");
    assertFalse(Files.exists(state));
  }

  @Test
  void aVanishedLogIsNoticedEachTime() throws IOException {
    log.growTo(5, "a");
    SampleLog second = new SampleLog(node.folder, 2).growTo(7, "a");
    audit(node.url())
        .expect(0, "2 of 2 logs verified, 12 entries", "4 entries that were not signed");
    Files.move(second.folder, folder.resolve("gone"));
    audit(node.url()).expect(4, "MISSING " + second.name, "1 of 2 logs");
    audit(node.url() + MockNode.LIST + "/" + second.origin).expect(4, "MISSING " + second.name);
    audit(node.url() + MockNode.LIST + "/" + log.origin).expect(0, "1 of 1 logs");
    log.write("checkpoint", "nonsense".getBytes(UTF_8));
    audit(node.url()).expect(1, "FAILED " + log.name, "MISSING " + second.name);
  }

  @Test
  void oneLogCannotStandInForAnother() throws IOException {
    audit(log.growTo(5, "a").folder).expect(0);
    Files.move(log.folder, folder.resolve("gone"));
    Files.move(new SampleLog(node.folder, 2).growTo(7, "a").folder, log.folder);
    audit(node.url()).expect(1, "the head of another log");
    audit(log.folder).expect(4, "MISSING " + log.name);
  }

  @Test
  void anyTiledLogIsReadEvenEmptyOrWithoutItsOldPartialTiles() throws IOException {
    log.name = "example.org/log";
    Files.writeString(policy, "log " + SampleLog.NODE_KEY.withName(log.name) + "\nquorum none\n");
    String prefix = node.url() + "/" + log.origin;
    node.gzip = true;
    log.publish();
    audit(prefix).expect(0, "example.org/log: 0 entries");
    SignedNote early = log.add(new byte[0]).add(new byte[65_535]).head(false);
    log.growTo(256, "a").write("checkpoint", early.toString().getBytes(UTF_8));
    audit(prefix + "/checkpoint").expect(0, "example.org/log: 2 entries");
    audit(log.publish().folder.toUri()).expect(0, "grew from 2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "[1]",
        "{\"format\":\"parley-audit-1\",\"logs\":{",
        "{\"format\":\"parley-audit-1\",\"logs\":{\"a\":null}}",
        "{\"format\":\"parley-audit-1\",\"logs\":{\"a\":{\"location\":\"\",\"audited\":5,\"heads\":[]}}}"
      })
  void aDamagedStateIsNotReplaced(String text) throws IOException {
    Files.writeString(state, text);
    audit(log.growTo(1, "a").folder).expect(2, "not the state of an audit");
    assertEquals(text, Files.readString(state));
  }

  @Test
  void aStateThatIsInUseOrCannotBeSavedStaysAsItWas() throws IOException {
    audit(log.growTo(1, "a").folder).expect(0);
    String before = Files.readString(state);
    try (AuditState other = AuditState.open(state, null)) {
      assertEquals(Set.of(log.name), other.logs().keySet());
      audit(log.growTo(2, "a").folder).expect(2, "another audit");
    }
    Files.createDirectory(Path.of(state + ".tmp"));
    audit(log.folder).expect(2, "state.json");
    assertEquals(before, Files.readString(state));
  }

  @Test
  void progressIsShownOnTerminalsOnly() {
    assertEquals("", audit(log.growTo(600, "a").folder).expect(0).err());
    Run.in(Map.of(), true, arguments(log.folder), "--full").expect(0, " 42% of 600", "#] 100%");
    assertEquals(
        "",
        Run.in(Map.of(), true, arguments(log.folder), "--full", "--no-progress").expect(0).err());
    audit(log.folder, "--full", "--progress").expect(0, "100%");
  }

  @Test
  @Tag(Tier.FULL)
  void aLogWhoseHashesExceedTheHeapIsAudited() throws Exception {
    log.growTo(400_000, "a");
    String classPath =
        Stream.of(CommandLine.class, Gson.class, IOUtils.class)
            .map(
                type ->
                    Path.of(
                            URI.create(
                                type.getProtectionDomain()
                                    .getCodeSource()
                                    .getLocation()
                                    .toString()))
                        .toString())
            .collect(Collectors.joining(File.pathSeparator));
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String output =
        Program.output(
            folder,
            java,
            "-Xmx12m",
            "-XX:+UseSerialGC",
            "-cp",
            Modules.classPath() + File.pathSeparator + classPath,
            Main.class.getName(),
            "audit",
            log.folder.toString(),
            "--policy",
            "policy");
    assertTrue(output.contains("400000 entries checked"), output);
    assertTrue(Files.exists(folder.resolve("parley-audit.json")));
  }
}
