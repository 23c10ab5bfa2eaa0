package io.parley.it;

import io.parley.it.server.Nodes;
import io.parley.it.server.ServerSetup;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The tests of one node, on WildFly. */
@Suite
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@IncludeTags("product")
class WildFlySuite {
  @BeforeSuite
  static void begin() {
    Nodes.of("wildfly");
    ServerSetup.test("wildfly");
  }
}
