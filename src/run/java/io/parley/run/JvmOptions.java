package io.parley.run;

import java.util.List;

/** Options of a node's JVM that do not depend on its server. */
public final class JvmOptions {
  /** As in standalone.conf, which says why. */
  public static final List<String> COMPILATION =
      List.of(
          "-XX:FreqInlineSize=50",
          "-XX:InlineSmallCode=500",
          "-XX:MaxInlineLevel=5",
          "-XX:LoopOptsCount=5",
          "-XX:CompileCommand=quiet",
          "-XX:CompileCommand=CompileThresholdScaling,com/sun/crypto/provider/*.*,0.05");

  /** Nodes that share processors have none to spare for a concurrent garbage collector. */
  public static final List<String> COLLECTOR =
      List.of("-XX:+UseSerialGC", "-Xms512m", "-XX:MetaspaceSize=256m");

  /** As in standalone.conf, which says why. */
  public static final String H2 = "-Dh2.objectCache=false";

  private JvmOptions() {}
}
