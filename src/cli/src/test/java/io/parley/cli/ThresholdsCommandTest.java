package io.parley.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class ThresholdsCommandTest extends CommandFixture {
  private List<String> rows(String command) {
    return parley(command).expect(0).out().lines().map(line -> line.replaceAll(" +", " ")).toList();
  }

  @Test
  void theClusterInMemoryWritesOneNoticeAndErasesItWithItsKey() {
    piped("{\"streams\":\"use\",\"period\":\"quarter\"}", "views define usage").expect(0);
    parley("thresholds set usage first --value count --at 1 --key acme").expect(0);
    piped("{\"who\":\"acme\"}\n", "append use --key-field who").expect(0);
    assertEquals(
        1, rows("tail _thresholds.usage").stream().filter(line -> line.contains("acme")).count());

    parley("erase --key acme --reason asked --yes").expect(0);
    assertEquals(List.of("NAME KEY VALUE AT"), rows("thresholds list usage"));
    assertEquals(
        0, rows("tail _thresholds.usage").stream().filter(line -> line.contains("acme")).count());
  }

  @Test
  void setsListsAndDeletesThresholdsAndShowsUsage() {
    piped(
            """
            {"streams":"use","time":"/at","period":"month","values":{"tokens":{"sum":"/n"}}}""",
            "views define usage")
        .expect(0);
    piped("{\"who\":\"a&b\",\"at\":\"2200-01-05\",\"n\":7.5}\n", "append use --key-field who")
        .expect(0);
    parley("thresholds set usage plan --value tokens --at 1e3").expect(0, "_thresholds.usage");
    parley("thresholds set usage own --value tokens --at 5 --key a&b").expect(0);
    parley("thresholds set usage x --value cost --at 5").expect(2, "which has [tokens]");
    parley("thresholds").expect(2);

    assertEquals(
        List.of("NAME KEY VALUE AT", "own a&b tokens 5", "plan (each) tokens 1000"),
        rows("thresholds list usage"));
    assertEquals(2, rows("thresholds list usage --key zeta").size());
    assertEquals(
        List.of(
            "PERIOD NAME VALUE TOTAL AT CROSSED",
            "2200-01 own tokens 7.5 5 yes",
            "2200-01 plan tokens 7.5 1000 no"),
        rows("thresholds usage usage --key a&b --period 2200-01"));
    parley("thresholds delete usage own").expect(0);
    parley("thresholds delete usage own").expect(6, "threshold \"own\": unknown");
    parley("views delete usage --dry-run --json").expect(0, "confirmation-required");
    parley("views delete usage").expect(6, "thresholds would be deleted too");
    parley("views delete usage --yes").expect(0, "Deleted");
  }
}
