package io.parley.it;

import io.parley.it.server.Nodes;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The tests that choose their servers themselves, or need none. */
@Suite
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@ExcludeTags({"cluster", "product", ClusterOperationSuite.TAG, WithOthersSuite.TAG})
class OtherServersSuite {
  @BeforeSuite
  static void begin() {
    Nodes.of("other-servers");
  }
}
