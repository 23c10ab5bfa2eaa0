package io.parley.replica.internal;

/** Which consumers may have read the side of a fork that is given up. */
public enum Readers {
  /** No consumer has, so every cursor stays valid. */
  NONE,
  /**
   * Consumers may have read it, but none of them went on to read the other side before the fork was
   * reported. So only cursors up to this side's last version need correcting.
   */
  THIS_SIDE,
  /** A consumer may have changed sides, so no cursor beyond the common history can be trusted. */
  BOTH_SIDES
}
