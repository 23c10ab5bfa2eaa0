package io.parley.hazelcast;

import io.parley.hazelcast.tls.MemberLoggers;
import java.util.List;
import java.util.function.Supplier;
import java.util.logging.Filter;
import java.util.logging.Logger;

/** Hides the warnings of a starting member that an operator need not act on. */
final class StartupLog {
  private static final List<String> LOGGERS =
      List.of(
          "com.hazelcast.instance.impl.HazelcastInstanceFactory",
          "com.hazelcast.spi.impl.operationexecutor.slowoperationdetector.SlowOperationDetector");

  private static final List<String> NEEDLESS =
      List.of(
          // Topics work without access to the JDK's internals.
          "starting in a Java modular environment",
          // Payara has a Hazelcast of its own, and the WAR's comes first.
          "found multiple META-INF/services/com.hazelcast.instance.impl.NodeExtension",
          // MemberConfig turns it off.
          "SlowOperationDetector is disabled");

  private StartupLog() {}

  /**
   * Runs the start with the log filters. They are removed afterwards, because the server's loggers
   * would otherwise keep the application in memory.
   */
  static <T> T quietly(Supplier<T> start) {
    List<Logger> loggers =
        LOGGERS.stream()
            .map(MemberLoggers::of)
            .filter(logger -> logger.getFilter() == null)
            .toList();
    Filter filter =
        line -> NEEDLESS.stream().noneMatch(String.valueOf(line.getMessage())::contains);
    loggers.forEach(logger -> logger.setFilter(filter));
    try {
      return start.get();
    } finally {
      loggers.forEach(logger -> logger.setFilter(null));
    }
  }
}
