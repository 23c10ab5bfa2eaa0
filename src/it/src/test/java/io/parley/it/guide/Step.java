package io.parley.it.guide;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * A page's {@code sh} block, with the {@code text} block that follows it.
 *
 * @param repeats the block is marked {@code sh repeat}: the page says to run it until it shows this
 * @param fails the block is marked {@code sh fails}: its last command must fail
 * @param output empty if the commands print nothing; {@code …} stands for anything
 */
@NullMarked
record Step(String commands, boolean repeats, boolean fails, String output) {
  private static final Pattern BLOCKS =
      Pattern.compile("(?ms)^```sh( \\w+)?\\n(.*?)^```\\n(?:\\s*```text\\n(.*?)^```$)?");

  /** Origins, and every time but those of the sample data, which is from early 2026. */
  private static final Pattern OF_ONE_RUN =
      Pattern.compile(
          "~\\p{XDigit}{16}|(?!2026-0[1-3])\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d[\\d:.]*Z?");

  /** Leaves out the blocks marked {@code skipped}, which are for another kind of installation. */
  static List<Step> of(Path page, String skipped) throws IOException {
    List<Step> steps = new ArrayList<>();
    Matcher block = BLOCKS.matcher(Files.readString(page));
    while (block.find()) {
      if ((" " + skipped).equals(block.group(1))) {
        continue;
      }
      steps.add(
          new Step(
              block.group(2),
              " repeat".equals(block.group(1)),
              " fails".equals(block.group(1)),
              block.group(3) == null ? "" : block.group(3)));
    }
    return steps;
  }

  boolean shows(String actual) {
    String wanted =
        Arrays.stream(comparable(output).split(" ?… ?", -1))
            .map(Pattern::quote)
            .collect(joining(".*"));
    return comparable(actual).matches(wanted);
  }

  private static String comparable(String text) {
    return OF_ONE_RUN.matcher(text).replaceAll("#").replaceAll("\\s+", " ").strip();
  }
}
