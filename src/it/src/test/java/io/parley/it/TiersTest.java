package io.parley.it;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.Discovery.Found;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.maven.surefire.api.testset.TestListResolver;
import org.junit.jupiter.api.Test;

/** A test that no tier, suite or shard selects would never run. */
class TiersTest {
  private static final Set<String> TIERS = Set.of(Tier.DEFAULT, Tier.FULL);

  @Test
  void everyIntegrationTestIsInATier() {
    assertEquals(
        Set.of(),
        names(test -> test.runner().endsWith("IT") && Collections.disjoint(test.tags(), TIERS)),
        "these need @Tag(Tier.DEFAULT) or @Tag(Tier.FULL)");
  }

  @Test
  void everyIntegrationTestIsInASuite() {
    Set<String> tests = names(test -> test.runner().endsWith("IT"));
    assertTrue(tests.size() > 100, tests::toString);
    tests.removeAll(names(Found::isInSuite));
    assertEquals(Set.of(), tests, "no suite selects these");
  }

  @Test
  void theShardsRunEveryTestOnceOnEachOfItsServers() throws IOException {
    Map<String, List<String>> shardsOfTest = new TreeMap<>();
    shards()
        .forEach(
            (shard, patterns) -> {
              for (String test : selectedBy(patterns)) {
                shardsOfTest.computeIfAbsent(test, name -> new ArrayList<>()).add(shard);
              }
            });
    Set<String> onBothServers = selectedBy(List.of("PayaraSuite"));
    // The recorders are tools that save a release's data, and another test runs the sample calls.
    Set<String> tests =
        names(test -> !test.runner().matches(".*(Recorder|ResponseCheckTest\\$Calls)"));
    assertTrue(tests.size() > 1_000, tests::toString);
    Map<String, List<String>> wrong = new TreeMap<>();
    for (String test : tests) {
      List<String> shards = shardsOfTest.getOrDefault(test, List.of());
      if (shards.size() != (onBothServers.contains(test) ? 2 : 1)) {
        wrong.put(test, shards);
      }
    }
    assertEquals(Map.of(), wrong, "these tests are in too few or too many of .ci/shards");
  }

  private static Map<String, List<String>> shards() throws IOException {
    Map<String, List<String>> shards = new TreeMap<>();
    for (String line : Files.readAllLines(Path.of(".ci/shards"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        List<String> words = List.of(line.strip().split("\\s+"));
        shards
            .computeIfAbsent(words.get(0), name -> new ArrayList<>())
            .addAll(words.subList(2, words.size()));
      }
    }
    return shards;
  }

  private static Set<String> selectedBy(List<String> patterns) {
    TestListResolver maven = new TestListResolver(patterns);
    return names(test -> maven.shouldRun(TestListResolver.toClassFileName(test.runner()), null));
  }

  private static Set<String> names(Predicate<Found> wanted) {
    return Discovery.TESTS.stream()
        .filter(wanted)
        .map(Found::name)
        .collect(toCollection(TreeSet::new));
  }
}
