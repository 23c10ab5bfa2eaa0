package io.parley.cli;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.parley.app.statement.service.SampleClosing;
import io.parley.app.statement.service.SampleCredit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command proves statements with formulas, credits, other periods and untidy entries. */
@NullMarked
class VerifyClosingsTest {
  @TempDir Path folder;

  private Path policy() throws IOException {
    return Files.writeString(folder.resolve("policy"), SampleLog.POLICY);
  }

  private Run verify(SampleStatements sample) throws IOException {
    return Run.of("verify", sample.save(folder.resolve("acme.json")), "--policy", policy());
  }

  private Run recompute(SampleStatements sample, String period) throws IOException {
    sample.publish();
    return Run.of("recompute", folder.resolve("archive"), "usage", period, "--policy", policy());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void creditsAreAddedUp(boolean dated) throws IOException {
    for (CreditFiles.Case one : new CreditFiles(folder, dated).cases) {
      Run.of("verify", one.file(), "--policy", policy()).expect(one.holds() ? 0 : 1, one.command());
    }
  }

  @Test
  void creditsMayComeBeforeTheReceiptsOfTheLine() throws IOException {
    Path file = new CreditFiles(folder, true).cases.get(0).file();
    JsonObject json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    Stream.of("receipts", "entryReceipts").forEach(name -> json.add(name, json.remove(name)));
    Run.of("verify", Files.writeString(file, json.toString()), "--policy", policy())
        .expect(0, "added up   yes", "1 billed", "credited   1 entry");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ,"credited":1(,"credits":.*])? | '' | its line has 0 credits, but the log has 1
          "credited":1 | "credited":2 | its line has 2 credits, but the log has 1
          "credited":1} | "credited":2} | the summary has 2 credits, but the log has 1
          -72.00 | -7.00 | its line has x = -7.00, but the entries give -72.00
          (summary.*)-72.00 | $1-7.00 | the summary has x = -7.00, but the entries give -72.00
          ("credits":.*)"use" | $1"other" | splits the credits wrongly
          """)
  void aFalseCreditFailsToRecompute(String pattern, String replacement, String sentence)
      throws IOException {
    SampleCredit node = new SampleCredit(true);
    node.correct(node.wrong, "19.00");
    var sample =
        new SampleStatements(
            folder.resolve("archive"),
            node.close().log(),
            json -> json.replaceFirst(pattern, replacement));
    recompute(sample, SampleCredit.PERIOD)
        .expect(1, "ok statement 1", "FAILED statement 2", sentence);
  }

  @Test
  void aFigureHasItsUnitAndIsNotRounded() throws IOException {
    verify(new SampleStatements(folder, SampleClosing.UNIT, json -> json))
        .expect(0, "x = 2.345 EUR");
  }

  @Test
  void theRulesThatAStatementNamesDecideHowTimesAreCompared() throws IOException {
    SampleClosing closing = SampleClosing.TIMES_COMPARED;
    var sample =
        new SampleStatements(
            folder.resolve("archive"),
            closing,
            json -> json.replaceAll(SampleClosing.RULES_4, "3"));
    verify(sample).expect(1, "add up to \"111\", but the signed line says \"221\"");
    recompute(sample, closing.period).expect(1, "x = 221, but the entries give 111");
  }

  @ParameterizedTest
  @EnumSource
  void aTrueFigureIsProved(SampleClosing closing) throws IOException {
    var sample = new SampleStatements(folder.resolve("archive"), closing, json -> json);
    verify(sample).expect(0, "x = " + closing.figure, "added up   yes");
    recompute(sample, closing.period).expect(0, "every line and the summary match");
  }

  @ParameterizedTest
  @EnumSource
  void aFalseFigureFailsAlthoughItIsSigned(SampleClosing closing) throws IOException {
    var sample =
        new SampleStatements(
            folder.resolve("archive"),
            closing,
            json -> json.replaceFirst(SampleClosing.FIGURE, "99"));
    verify(sample).expect(1, "the entries add up to \"" + closing.figure + "\"");
    recompute(sample, closing.period).expect(1, "x = 99, but the entries give " + closing.figure);
  }
}
