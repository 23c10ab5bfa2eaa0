package io.parley.it;

import io.parley.it.server.Nodes;
import io.parley.it.server.ServerSetup;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The tests of one node, on Payara. */
@Suite
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@IncludeTags("product")
@ExcludeTags(PayaraSuite.WILDFLY_ALONE)
public class PayaraSuite {
  /**
   * Tags tests that fill the node with a thousand items. Their results do not depend on the server,
   * so they run only on WildFly. So does a test whose situation Payara does not get into.
   */
  public static final String WILDFLY_ALONE = "wildfly-alone";

  @BeforeSuite
  static void begin() {
    Nodes.of("payara");
    ServerSetup.test("payara");
  }
}
