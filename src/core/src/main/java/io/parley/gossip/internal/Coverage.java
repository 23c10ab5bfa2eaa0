package io.parley.gossip.internal;

import java.util.Set;

/**
 * How recent this node's knowledge is: it has all that these peers had at a time.
 *
 * @param peers those that stability waits for
 * @param until by this node's clock, in microseconds. It is 0 until each peer has reported, and
 *     {@code Long.MAX_VALUE} without peers
 */
public record Coverage(Set<String> peers, long until) {
  public static final Coverage NONE = new Coverage(Set.of(), 0);
}
