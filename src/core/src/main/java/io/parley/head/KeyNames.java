package io.parley.head;

import io.parley.crdt.Origin;

/** The names of logs and keys. They depend on no setting, so every node derives the same ones. */
public final class KeyNames {
  private static final String PREFIX = "parley/";

  private KeyNames() {}

  /** The first line of a log's heads, and the name of every key that signs them. */
  public static String log(Origin origin) {
    return PREFIX + origin;
  }

  /** The name under which a policy trusts a node's key for all its logs. */
  public static String node(String node) {
    return PREFIX + node;
  }

  /** The name of the key with which a node cosigns. */
  public static String witness(String node) {
    return PREFIX + "witness/" + node;
  }
}
