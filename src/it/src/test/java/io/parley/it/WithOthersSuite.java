package io.parley.it;

import io.parley.it.server.Nodes;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** Parley on servers that have other applications. This suite is the shortest, so it runs last. */
@Suite(failIfNoTests = false) // Empty in the default tier.
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@IncludeTags(WithOthersSuite.TAG)
public class WithOthersSuite {
  public static final String TAG = "with-others";

  @BeforeSuite
  static void begin() {
    Nodes.of("with-others");
  }
}
