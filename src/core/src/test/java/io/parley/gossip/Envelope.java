package io.parley.gossip;

import io.parley.crdt.VersionVector;

/**
 * A message in flight, with its sender's state at the time of sending.
 *
 * @param vector the sender's version vector
 * @param lacks the versions for which the sender still awaited pages
 */
record Envelope(
    String from, String to, Message message, VersionVector vector, VersionVector lacks) {}
