package io.parley.cli;

import io.parley.node.statement.SampleClosing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The command proves statements with formulas, other periods and untidy entries. */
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

  @Test
  void aFigureHasItsUnitAndIsNotRounded() throws IOException {
    verify(new SampleStatements(folder, SampleClosing.UNIT, json -> json))
        .expect(0, "x = 2.345 EUR");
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
