package io.parley.gossip;

/**
 * The protocol between nodes. A node speaks one version of it. Nodes with different versions treat
 * each other as if the network were split: both accept writes, and they merge once their versions
 * are equal.
 */
public final class Protocol {
  /** Raise it with any change that a node of the present version would refuse or misread. */
  public static final int VERSION = 21;

  private Protocol() {}
}
