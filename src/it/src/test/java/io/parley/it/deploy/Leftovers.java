package io.parley.it.deploy;

import io.parley.it.server.ServerSetup;
import java.util.Locale;

/** Describes a server's own threads and what it retains after an undeployment. */
enum Leftovers {
  /**
   * H2 starts its writer threads on the first write. They retain the classes of that one deployment
   * while the server has the database open.
   */
  WILDFLY(
      "deployment.parley.war",
      "(?:C#|G#|GC|MSC|XNIO|EJB"
          + " default|EE-Managed|Weld|ServerService|default|management|Attach).*"),

  /**
   * A known fault: if a client leaves an event stream just before undeployment, the server keeps
   * its connection. That connection retains the classes; see operating.md. So only the first
   * redeployment has a stream, and may add one class loader to those that earlier tests left.
   */
  PAYARA(
      "org.glassfish.web.loader.WebappClassLoader",
      // Payara's pools grow with each command and have many names. A separate check looks for our
      // threads.
      ".*");

  private final String classLoader;
  private final String pools;

  Leftovers(String classLoader, String pools) {
    this.classLoader = classLoader;
    this.pools = pools;
  }

  /** Returns the name that {@link ServerSetup#product} uses. */
  String product() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns part of the JVM's name for an application class loader. */
  String classLoader() {
    return classLoader;
  }

  /** Whether a client leaves an event stream in this redeployment, counted from 0. */
  boolean hasStream(int redeployment) {
    return this == WILDFLY || redeployment == 0;
  }

  /** The maximum number of class loaders after any number of redeployments. */
  long classLoaders(long before) {
    return this == WILDFLY ? 1 : before + 1;
  }

  /** This thread stops the server when the tests end. It belongs to the launcher, not the WAR. */
  private static final String WATCH = "parley-parent-watch";

  /**
   * Returns whether a thread belongs to the JVM or a server pool. Such threads come and go with the
   * load.
   *
   * @param name the thread's name, with {@code #} replacing each number
   */
  boolean owns(String name) {
    return name.equals(WATCH) || name.matches(pools);
  }
}
