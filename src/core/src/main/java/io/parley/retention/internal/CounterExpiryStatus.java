package io.parley.retention.internal;

/**
 * What the expiry of idle counters does at a node.
 *
 * @param expired the counters that this node has reset since its start
 * @param waiting whether there is a rule, but no counter can expire until a peer has reported or a
 *     repair has ended
 */
public record CounterExpiryStatus(long expired, boolean waiting) {
  public static final CounterExpiryStatus IDLE = new CounterExpiryStatus(0, false);
}
