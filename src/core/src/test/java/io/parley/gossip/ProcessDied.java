package io.parley.gossip;

/** Simulates a kill at the line that throws it. Only the simulated world may catch it. */
final class ProcessDied extends Error {
  private static final long serialVersionUID = 1;

  private final transient SimulatedNode node;

  ProcessDied(SimulatedNode node) {
    super(null, null, false, false);
    this.node = node;
  }

  SimulatedNode node() {
    return node;
  }
}
