package io.parley.it;

import static java.util.stream.Collectors.toCollection;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.ClassNameFilter.includeClassNamePatterns;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Maven runs integration tests only through suites, so one that no suite selects never runs. */
class TiersTest {
  private static final Set<TestTag> TIERS =
      Set.of(TestTag.create(Tier.DEFAULT), TestTag.create(Tier.FULL));

  @Test
  void everyIntegrationTestIsInATier() {
    assertEquals(
        Set.of(),
        methods("junit-jupiter", ".*IT", t -> t.getTags().stream().noneMatch(TIERS::contains)),
        "these need @Tag(Tier.DEFAULT) or @Tag(Tier.FULL)");
  }

  @Test
  void everyIntegrationTestIsInASuite() {
    Set<String> tests = methods("junit-jupiter", ".*IT", test -> true);
    assertTrue(tests.size() > 100, tests::toString);
    tests.removeAll(methods("junit-platform-suite", ".*Suite", test -> true));
    assertEquals(Set.of(), tests, "no suite selects these");
  }

  private static Set<String> methods(
      String engine, String classes, Predicate<TestIdentifier> wanted) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectPackage("io.parley"))
                    .filters(EngineFilter.includeEngines(engine), includeClassNamePatterns(classes))
                    .build());
    return plan.getRoots().stream()
        .flatMap(root -> plan.getDescendants(root).stream())
        .filter(wanted)
        .flatMap(test -> test.getSource().stream())
        .filter(MethodSource.class::isInstance)
        .map(MethodSource.class::cast)
        .map(method -> method.getClassName() + "#" + method.getMethodName())
        .collect(toCollection(TreeSet::new));
  }
}
