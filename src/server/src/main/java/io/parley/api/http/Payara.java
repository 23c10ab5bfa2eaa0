package io.parley.api.http;

/** Tells whether the server is Payara, whose HTTP differs from WildFly's. */
public final class Payara {
  /** Whether this application runs on Payara. */
  public static final boolean IS_SERVER = System.getProperty("com.sun.aas.instanceRoot") != null;

  private Payara() {}
}
