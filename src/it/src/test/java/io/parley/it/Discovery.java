package io.parley.it;

import static java.util.stream.Collectors.toSet;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Finds the project's tests with every engine, whatever their classes are called. */
final class Discovery {
  /** Each test appears once under its own class, and once for each suite that selects it. */
  static final List<Found> TESTS = discover();

  private Discovery() {}

  /**
   * A way to run a test.
   *
   * @param runner the class or suite that Maven must select
   */
  record Found(String runner, String name, Set<String> tags) {
    boolean isInSuite() {
      return runner.endsWith("Suite");
    }
  }

  private static List<Found> discover() {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectPackage("io.parley"))
                    .build());
    List<Found> found = new ArrayList<>();
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier top : plan.getChildren(engine)) {
        String runner = ((ClassSource) top.getSource().orElseThrow()).getClassName();
        for (TestIdentifier test : plan.getDescendants(top)) {
          TestSource source = test.getSource().orElse(null);
          Set<String> tags = test.getTags().stream().map(TestTag::getName).collect(toSet());
          if (source instanceof MethodSource method) {
            found.add(
                new Found(
                    runner, method.getClassName() + "#" + test.getLegacyReportingName(), tags));
          } else if (test.isTest()) {
            found.add(new Found(runner, runner + "#" + test.getDisplayName(), tags));
          }
        }
      }
    }
    return List.copyOf(found);
  }
}
