package io.parley.bench.metering;

import java.util.Arrays;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The text of each event: six of 100,000 words. As in a natural language, a word's frequency is
 * inversely proportional to its rank.
 */
final class Notes {
  static final int LENGTH = 6;
  private static final int VOCABULARY = 100_000;

  private Notes() {}

  /** The ranks of the words of an event's note, from 1. */
  static int[] of(int event) {
    return new SplittableRandom(~event)
        .doubles(LENGTH)
        .mapToInt(uniform -> (int) Math.pow(VOCABULARY, uniform))
        .toArray();
  }

  static String text(int... ranks) {
    return Arrays.stream(ranks)
        .mapToObj(rank -> String.format(Locale.ROOT, "w%05d", rank))
        .collect(Collectors.joining(" "));
  }

  /** Whether an event's note has these words in a row. */
  static boolean has(int event, int[] phrase) {
    int[] note = of(event);
    for (int i = 0; i + phrase.length <= LENGTH; i++) {
      if (Arrays.equals(note, i, i + phrase.length, phrase, 0, phrase.length)) {
        return true;
      }
    }
    return false;
  }
}
