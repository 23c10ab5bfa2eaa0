package io.parley.run;

import java.util.Locale;

/** The databases that servers are configured for. */
public enum Database {
  /** Embedded in the server, with one file per node. Use it to try Parley. */
  H2,
  /** A separate database server. Use it in production. */
  POSTGRESQL;

  /** The name that users type, which also names the folder of its scripts. */
  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The suffix of a server configuration's name; empty for H2, which every server has. */
  String suffix() {
    return this == H2 ? "" : "-" + id();
  }
}
