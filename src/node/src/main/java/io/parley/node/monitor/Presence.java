package io.parley.node.monitor;

/** A node's presence as shown to people. A single missed beat does not change it. */
public enum Presence {
  LIVE,
  /** A member of the cluster from which nothing was heard for a while. */
  SILENT,
  /** Not a member of the cluster: stopped, killed, or cut off. */
  GONE,
  /** Removed by an administrator. */
  REMOVED
}
