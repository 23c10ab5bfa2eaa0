package io.parley.it;

import io.parley.it.server.Nodes;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Tests how the nodes of a cluster interact. The nodes run on both products. */
@Suite
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@IncludeTags("cluster")
@ExcludeTags(ClusterOperationSuite.TAG)
class ClusterSuite {
  @BeforeSuite
  static void begin() {
    Nodes.of("cluster");
  }
}
