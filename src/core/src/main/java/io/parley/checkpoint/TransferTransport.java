package io.parley.checkpoint;

/**
 * Port: carries transfer messages, best effort. Never blocks and never throws; what cannot be sent
 * is dropped and counted.
 */
@FunctionalInterface
public interface TransferTransport {
  /** Sends a message to one node. */
  void send(String node, TransferMessage message);
}
