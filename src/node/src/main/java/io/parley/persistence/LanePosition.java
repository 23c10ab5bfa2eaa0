package io.parley.persistence;

import io.parley.crdt.Origin;

/**
 * What is known of a lane's last request without reading its response.
 *
 * @param origin under which this node committed the request
 * @param bytes its {@link IdempotentAnswer#storedBytes}
 * @param createdMicros when it was answered, by this node's clock
 */
public record LanePosition(long number, Origin origin, long bytes, long createdMicros) {
  public static LanePosition of(IdempotentAnswer last) {
    return new LanePosition(last.number(), last.origin(), last.storedBytes(), last.createdMicros());
  }
}
