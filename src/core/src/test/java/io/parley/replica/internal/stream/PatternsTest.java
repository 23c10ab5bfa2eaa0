package io.parley.replica.internal.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares all short patterns with the streams that a regular expression selects. */
class PatternsTest {
  private static final List<String> STREAMS = names(List.of("a", "ab", "c"), 4);
  private static final List<String> PATTERNS =
      names(List.of("a", "ab", "*", "**"), 3).stream().filter(one -> !one.contains("**.")).toList();

  private static List<String> names(List<String> tokens, int most) {
    List<String> names = new ArrayList<>(tokens);
    if (most > 1) {
      names(tokens, most - 1).forEach(rest -> tokens.forEach(one -> names.add(one + "." + rest)));
    }
    return names;
  }

  private static Set<String> selected(String pattern) {
    String regex = pattern.replace(".", "\\.").replace("**", ".+").replace("*", "[^.]+");
    return STREAMS.stream().filter(stream -> stream.matches(regex)).collect(Collectors.toSet());
  }

  @Test
  void anIntersectionSelectsWhatBothDo() {
    for (String one : PATTERNS) {
      Set<String> first = selected(one);
      for (String other : PATTERNS) {
        assertEquals(
            selected(other).stream().filter(first::contains).collect(Collectors.toSet()),
            Patterns.intersection(one, other).map(PatternsTest::selected).orElse(Set.of()),
            one + " and " + other);
      }
    }
  }

  @Test
  void aPatternCoversWhatIsNarrowerAndLosesAgainstIt() {
    for (String wide : PATTERNS) {
      Set<String> all = selected(wide);
      STREAMS.forEach(one -> assertEquals(all.contains(one), Patterns.covers(wide, one), wide));
      for (String narrow : PATTERNS) {
        boolean covers = all.containsAll(selected(narrow));
        assertEquals(covers, Patterns.covers(wide, narrow), wide + " over " + narrow);
        assertTrue(!covers || Patterns.BY_SPECIFICITY.compare(narrow, wide) <= 0, narrow);
      }
    }
  }

  @Test
  void theFirstTokenThatDiffersDecides() {
    List<String> ranked = List.of("a.b.c", "a.b.*", "a.b.**", "a.*.c", "a.**", "*.b.c", "**");
    assertEquals(ranked, ranked.stream().sorted().sorted(Patterns.BY_SPECIFICITY).toList());
  }
}
