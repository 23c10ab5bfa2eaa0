package io.parley.embedded.internal;

import io.parley.api.text.Json;
import io.parley.hazelcast.tls.MemberLoggers;
import java.util.Objects;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.lucene.util.VectorUtil;
import org.slf4j.ILoggerFactory;
import org.slf4j.jul.JULServiceProvider;

/** Keeps the node's libraries away from what the whole JVM shares. */
public final class Libraries extends JULServiceProvider {
  private static final String LOGGERS = "io.parley.libraries";

  /** The JDK forgets the level of a logger that nobody holds. */
  private static final Logger ROOT = Logger.getLogger(LOGGERS);

  private static boolean prepared;

  /** Call it on a thread of the node, before any other use of a library. */
  static synchronized void prepare() {
    if (!prepared) {
      if (ROOT.getLevel() == null) {
        ROOT.setLevel(Level.WARNING);
      }
      MemberLoggers.moveBelow(LOGGERS + ".");
      // The JDK's list of drivers would keep this class loader alive.
      org.h2.Driver.unload();
      // A thread of the application would find its own provider.
      Objects.requireNonNull(Json.PROVIDER);
      prepared = true;
    }
  }

  /**
   * Loads Lucene without its advice to update it, which an application cannot follow. It logs under
   * a name that the application's own Lucene shares, so the filter must not stay.
   */
  static synchronized void loadLucene() {
    Logger logger =
        Logger.getLogger("org.apache.lucene.internal.vectorization.VectorizationProvider");
    Filter before = logger.getFilter();
    logger.setFilter(_ -> false);
    try {
      var _ = VectorUtil.dotProduct(new byte[1], new byte[1]);
    } finally {
      logger.setFilter(before);
    }
  }

  /** SLF4J calls it. The application's levels for its own Hibernate or Flyway then do not apply. */
  @Override
  public ILoggerFactory getLoggerFactory() {
    ILoggerFactory plain = super.getLoggerFactory();
    return name -> plain.getLogger(LOGGERS + "." + name);
  }
}
