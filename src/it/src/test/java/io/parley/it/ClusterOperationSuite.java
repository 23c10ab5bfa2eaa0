package io.parley.it;

import io.parley.it.server.Nodes;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * Tests that redeploy the WAR, all in the full tier. They have their own cluster: in sequence with
 * the other cluster tests, they would take longer than all the rest.
 */
@Suite(failIfNoTests = false) // Empty in the default tier.
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@IncludeTags(ClusterOperationSuite.TAG)
public class ClusterOperationSuite {
  public static final String TAG = "operation";

  @BeforeSuite
  static void begin() {
    Nodes.of("operation");
  }
}
