package io.parley.it.page;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.parley.app.statement.service.SampleClosing;
import io.parley.app.statement.service.SampleCredit;
import io.parley.cli.Run;
import io.parley.cli.SampleLog;
import io.parley.cli.SampleStatements;
import io.parley.it.Tier;
import io.parley.it.upgrade.ReleasedWar;
import io.parley.released.Released;
import io.parley.replica.Entry;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A customer may check today's statements with the command or page of commit 9c5ddad3. Both prove a
 * statement that uses nothing new, and say of any other that it is from a later release. Those of
 * later releases prove all but those that compare times under rules 4.
 */
@NullMarked
@Tag(Tier.FULL)
class ReleasedVerifiersIT {
  private static final Released RELEASE = Released.FORMAT_4;

  @RegisterExtension final WebPage page = new WebPage();
  @TempDir Path folder;

  private Path fileOf(SampleClosing closing) throws IOException {
    return new SampleStatements(folder.resolve(closing.name()), closing, json -> json)
        .save(folder.resolve(closing + ".json"));
  }

  @Test
  void theCommandProvesOnlyWhatItKnows() throws IOException, InterruptedException {
    Path policy = Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    for (SampleClosing closing : SampleClosing.values()) {
      var sample = new SampleStatements(folder.resolve(closing.name()), closing, json -> json);
      sample.publish();
      Path file = sample.save(folder.resolve("acme.json"));
      Run verify = parley("verify", file, "--policy", policy);
      if (closing == SampleClosing.NOTHING_NEW) {
        verify.expect(0, "x = " + closing.figure, "added up   yes");
        parley(
                "recompute",
                folder.resolve(closing.name()),
                "usage",
                closing.period,
                "--policy",
                policy)
            .expect(0, "every line and the summary match");
      } else {
        assertTrue(
            verify.code() != 0 && verify.out().contains("later release"), closing + ": " + verify);
      }
    }
  }

  @Test
  void theCommandRefusesAPolicyWithSites() throws IOException, InterruptedException {
    Path policy =
        Files.writeString(
            folder.resolve("policy"), SampleLog.POLICY + "site berlin " + SampleLog.NODE_KEY);
    parley("verify", fileOf(SampleClosing.NOTHING_NEW), "--policy", policy)
        .expect(2, "keyword: got \"site\"");
  }

  /** A replacement with its credit, and one that needs none, each with and without receipts. */
  private List<Path> correctedFiles() throws IOException {
    SampleCredit node = new SampleCredit(true);
    Entry right = node.correct(node.wrong, "19.00");
    List<Path> files = new ArrayList<>(filesOf(node.close(), right, List.of(node.wrong)));
    node.correct(node.wrong, null);
    node.close();
    Entry restored = node.correct(node.wrong, "20.00");
    files.addAll(filesOf(node.close(), restored, List.of()));
    return files;
  }

  private List<Path> filesOf(SampleCredit node, Entry billed, List<Entry> credited)
      throws IOException {
    var sample = new SampleStatements(folder.resolve("archive"), node.log(), json -> json);
    sample.publish();
    Path whole = sample.save(Files.createTempFile(folder, "", ".json"), List.of(billed), credited);
    JsonObject json = JsonParser.parseString(Files.readString(whole)).getAsJsonObject();
    List.of("entryReceipts", "creditReceipts").forEach(json::remove);
    return List.of(
        whole, Files.writeString(Files.createTempFile(folder, "", ".json"), json.toString()));
  }

  @Test
  void neitherProvesAWrongFigureAfterACorrection() throws IOException, InterruptedException {
    Path policy = Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    List<Path> files = correctedFiles();
    for (Path file : files) {
      parley("verify", file, "--policy", policy).expect(1, "later release");
    }
    parley("recompute", folder.resolve("archive"), "usage", SampleCredit.PERIOD, "--policy", policy)
        .expect(1, "later release");
    try (FileSystem war = FileSystems.newFileSystem(ReleasedWar.of(RELEASE));
        StubNode node = new StubNode(war.getPath("/"))) {
      VerifyFileDialog dialog = new VerifyFileDialog(page);
      dialog.open(node, SampleLog.POLICY);
      dialog.check(files.get(0), "Verification failed", "later release");
      dialog.check(files.get(2), "Not checked", "later release");
      dialog.check(files.get(1), "Verification failed", "later release");
      // It only repeats the signed figure of a line that has neither credits nor receipts.
      dialog.check(files.get(3), "not added up again", "20.00");
    }
  }

  @ParameterizedTest
  @MethodSource("io.parley.released.Released#withCorrections")
  void laterVerifiersProveFormulasAndCorrections(Released release)
      throws IOException, InterruptedException {
    Path policy = Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    List<Path> corrected = correctedFiles();
    List<Path> files = new ArrayList<>(List.of(corrected.get(0), corrected.get(2)));
    assertRecomputes(release, folder.resolve("archive"), SampleCredit.PERIOD, policy);
    EnumSet<SampleClosing> known = EnumSet.allOf(SampleClosing.class);
    if (release.compareTo(Released.FORMAT_7) < 0) {
      known.remove(SampleClosing.TIMES_COMPARED);
      Run newer =
          commandOf(release, "verify", fileOf(SampleClosing.TIMES_COMPARED), "--policy", policy);
      assertTrue(newer.code() != 0 && newer.out().contains("later release"), newer.toString());
    }
    for (SampleClosing closing : known) {
      var sample = new SampleStatements(folder.resolve(closing.name()), closing, json -> json);
      sample.publish();
      files.add(sample.save(folder.resolve(closing + ".json")));
      assertRecomputes(release, folder.resolve(closing.name()), closing.period, policy);
    }
    try (FileSystem war = FileSystems.newFileSystem(ReleasedWar.of(release));
        StubNode node = new StubNode(war.getPath("/"))) {
      VerifyFileDialog dialog = new VerifyFileDialog(page);
      dialog.open(node, SampleLog.POLICY);
      JsonObject json = new SampleStatements(folder, SampleClosing.FORMULAS, same -> same).totals();
      Path totals = Files.writeString(folder.resolve("totals.json"), json.toString());
      Run verified = commandOf(release, "verify", totals, "--policy", policy);
      if (Released.withTraces().contains(release)) {
        verified.expect(0, "signed totals alone");
        dialog.check(totals, "signed totals alone");
      } else {
        verified.expect(2, "format: got");
        dialog.check(totals, "format: got");
      }
      for (Path file : files) {
        commandOf(release, "verify", file, "--policy", policy).expect(0, "added up   yes");
        // A file without receipts clears the last verdict.
        dialog.check(corrected.get(3), "not added up again");
        dialog.check(file, "gives the same totals", "Verified with your trusted keys");
      }
    }
  }

  private void assertRecomputes(Released release, Path archive, String period, Path policy)
      throws IOException, InterruptedException {
    commandOf(release, "recompute", archive, "usage", period, "--policy", policy)
        .expect(0, "every line and the summary match");
  }

  private Run parley(Object... arguments) throws IOException, InterruptedException {
    return commandOf(RELEASE, arguments);
  }

  private Run commandOf(Released release, Object... arguments)
      throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path jar = ReleasedWar.file(release, "parley-cli.jar");
    Path output = folder.resolve("output");
    String[] command =
        Stream.concat(Stream.of(java, "-XX:TieredStopAtLevel=1", "-jar", jar), Stream.of(arguments))
            .map(Object::toString)
            .toArray(String[]::new);
    return new Run(ReleasedWar.run(folder, output, command), Files.readString(output), "");
  }

  @Test
  void thePageProvesOnlyWhatItKnows() throws IOException, InterruptedException {
    try (FileSystem war = FileSystems.newFileSystem(ReleasedWar.of(RELEASE));
        StubNode node = new StubNode(war.getPath("/"))) {
      VerifyFileDialog dialog = new VerifyFileDialog(page);
      Path plain = fileOf(SampleClosing.NOTHING_NEW);
      dialog.open(node, SampleLog.POLICY);
      for (SampleClosing closing : EnumSet.complementOf(EnumSet.of(SampleClosing.NOTHING_NEW))) {
        // In between, this also clears the last verdict.
        dialog.check(plain, "Verified with your trusted keys", "gives the same totals");
        dialog.check(fileOf(closing), "Not checked", "later release");
      }
    }
  }
}
