package io.parley.it.page;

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
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A customer may check today's statements with the command or page of the last release. */
@NullMarked
@Tag(Tier.FULL)
class ReleasedVerifiersIT {
  private static final Released RELEASE = Released.newest();

  @RegisterExtension final WebPage page = new WebPage();
  @TempDir Path folder;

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
  void theyProveFormulasAndCorrections() throws IOException, InterruptedException {
    Path policy = Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
    List<Path> corrected = correctedFiles();
    List<Path> files = new ArrayList<>(List.of(corrected.get(0), corrected.get(2)));
    assertRecomputes(folder.resolve("archive"), SampleCredit.PERIOD, policy);
    for (SampleClosing closing : SampleClosing.values()) {
      var sample = new SampleStatements(folder.resolve(closing.name()), closing, json -> json);
      sample.publish();
      files.add(sample.save(folder.resolve(closing + ".json")));
      assertRecomputes(folder.resolve(closing.name()), closing.period, policy);
    }
    try (FileSystem war = FileSystems.newFileSystem(ReleasedWar.of(RELEASE));
        StubNode node = new StubNode(war.getPath("/"))) {
      VerifyFileDialog dialog = new VerifyFileDialog(page);
      dialog.open(node, SampleLog.POLICY);
      JsonObject json = new SampleStatements(folder, SampleClosing.FORMULAS, same -> same).totals();
      Path totals = Files.writeString(folder.resolve("totals.json"), json.toString());
      parley("verify", totals, "--policy", policy).expect(0, "signed totals alone");
      dialog.check(totals, "signed totals alone");
      for (Path file : files) {
        parley("verify", file, "--policy", policy).expect(0, "added up   yes");
        // A file without receipts clears the last verdict.
        dialog.check(corrected.get(3), "not added up again");
        dialog.check(file, "gives the same totals", "Verified with your trusted keys");
      }
    }
  }

  private void assertRecomputes(Path archive, String period, Path policy)
      throws IOException, InterruptedException {
    parley("recompute", archive, "usage", period, "--policy", policy)
        .expect(0, "every line and the summary match");
  }

  private Run parley(Object... arguments) throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    Path jar = ReleasedWar.file(RELEASE, "parley-cli.jar");
    Path output = folder.resolve("output");
    String[] command =
        Stream.concat(Stream.of(java, "-XX:TieredStopAtLevel=1", "-jar", jar), Stream.of(arguments))
            .map(Object::toString)
            .toArray(String[]::new);
    return new Run(ReleasedWar.run(folder, output, command), Files.readString(output), "");
  }
}
