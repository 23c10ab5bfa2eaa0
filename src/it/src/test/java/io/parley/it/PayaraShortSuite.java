package io.parley.it;

import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeEngines;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The part of {@link PayaraSuite} that depends most on the server. The extended tier runs it
 * instead of that suite.
 */
@Suite
@SelectPackages("io.parley.it")
@IncludeEngines("junit-jupiter")
@IncludeClassNamePatterns(".*IT")
@IncludeTags("product & " + PayaraShortSuite.TAG)
@ExcludeTags(PayaraSuite.WILDFLY_ALONE)
public class PayaraShortSuite {
  /** Tags tests of what each server does in its own way, such as parsing requests or streaming. */
  public static final String TAG = "server-specific";

  @BeforeSuite
  static void begin() {
    PayaraSuite.begin();
  }
}
