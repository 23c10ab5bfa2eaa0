package io.parley.it.page;

import io.parley.app.statement.service.SampleClosing;
import io.parley.cli.CreditFiles;
import io.parley.cli.SampleLog;
import io.parley.cli.SampleStatements;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The page proves statements with formulas, other periods and untidy entries. */
@NullMarked
class PageClosingsTest {
  @RegisterExtension final WebPage page = new WebPage();
  @TempDir Path folder;

  private final StubNode node = new StubNode();
  private final VerifyFileDialog dialog = new VerifyFileDialog(page);

  PageClosingsTest() throws IOException {}

  @BeforeEach
  void openTheDialog() {
    dialog.open(node, SampleLog.POLICY);
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private Path file(SampleClosing closing, String forged, String replacement) throws IOException {
    return new SampleStatements(folder, closing, json -> json.replaceFirst(forged, replacement))
        .save(Files.createTempFile(folder, "", ".json"));
  }

  @Test
  void aTrueFigureIsProvedAndAFalseOneFails() throws IOException {
    for (SampleClosing closing : SampleClosing.values()) {
      dialog.check(
          file(closing, "", ""), "Verified with your trusted keys", "gives the same totals.");
      dialog.check(
          file(closing, SampleClosing.FIGURE, "99"),
          "Verification failed",
          "The entries give “" + closing.figure + "” for values.x");
    }
  }

  @Test
  void theRulesThatAStatementNamesDecideHowTimesAreCompared() throws IOException {
    var sample =
        new SampleStatements(
            folder,
            SampleClosing.TIMES_COMPARED,
            json -> json.replaceAll(SampleClosing.RULES_4, "3"));
    dialog.check(
        sample.save(folder.resolve("acme.json")),
        "Verification failed",
        "The entries give “111” for values.x, but the signed statement has “221”");
  }

  @Test
  void creditsAreAddedUp() throws IOException {
    for (boolean dated : List.of(true, false)) {
      for (CreditFiles.Case one : new CreditFiles(folder, dated).cases) {
        dialog.check(
            one.file(),
            one.holds() ? "These totals were signed" : "Verification failed",
            one.page());
      }
    }
  }

  @Test
  void aRoundedFigureIsFollowedByTheSignedOne() throws IOException {
    dialog.check(file(SampleClosing.UNIT, "", ""), "2.35 EUR (rounded from 2.345)");
  }

  @Test
  void whatThePageDoesNotKnowIsOfALaterRelease() throws IOException {
    Path known = file(SampleClosing.FORMULAS, "", "");
    Map<String, String> changes =
        Map.of(
            "\"reading\":2", "\"reading\":5",
            "release\":3", "release\":5",
            "\"filter\":", "\"having\":",
            "\"sum\":", "\"median\":",
            "\"sum\":\"net\"", "\"sum\":\"net\",\"distinct\":true",
            "\"net\"}", "{\"path\":\"/qty\"}}",
            "\"time\":\"/at\"", "\"time\":\"at\"",
            "\"period\":\"month\"", "\"period\":\"month\",\"periodStart\":{\"month\":4}",
            "coalesce", "power",
            "qty \\* price", "qty ^ price");
    for (Map.Entry<String, String> change : changes.entrySet()) {
      dialog.check(known, "Verified with your trusted keys");
      dialog.check(
          file(SampleClosing.FORMULAS, change.getKey(), change.getValue()),
          "Not checked",
          "later release");
    }
  }
}
