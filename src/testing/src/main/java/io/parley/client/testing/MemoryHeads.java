package io.parley.client.testing;

import io.parley.api.tlog.SignedLogs;
import io.parley.gossip.Peer;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.local.LocalNetwork;
import io.parley.local.MemoryTiles;
import io.parley.node.head.HeadService;
import io.parley.node.head.WitnessStatus;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Signs the logs of the in-memory cluster, for receipts. Signatures cost far more than writes in
 * memory, so the nodes have no keys until a test asks for a proof, and sign only on demand. For one
 * thread at a time.
 */
final class MemoryHeads {
  private static final int MAX_RETRIES = 10;
  private static final long RETRY_MICROS = 100_000;

  private final LocalNetwork network;
  private final Collection<MemoryNode> nodes;
  private final List<Runnable> listeners = new ArrayList<>();
  private boolean started;

  MemoryHeads(LocalNetwork network, Collection<MemoryNode> nodes) {
    this.network = network;
    this.nodes = nodes;
  }

  /** A node's logs, with every signature that it can get now. */
  SignedLogs of(MemoryNode node) {
    if (!started) {
      started = true;
      SecureRandom random = new SecureRandom();
      for (MemoryNode one : nodes) {
        byte[] seed = new byte[NodeKeys.SEED_BYTES];
        random.nextBytes(seed);
        one.local().signWith(seed);
      }
    }
    settle();
    return new SignedLogs(new NodeHeads(node, listeners), node.entries());
  }

  /** Signs all that was written, if proofs are in use. */
  void settle() {
    if (started) {
      network.sign();
      // A node takes only so many messages from a peer in one second, and a fast test uses those
      // up. So the clock is moved on until the keys have arrived.
      for (int i = 0; i < MAX_RETRIES && !haveAllKeys(); i++) {
        network.advanceTo(network.time() + RETRY_MICROS);
        network.sign();
      }
      List.copyOf(listeners).forEach(Runnable::run);
    }
  }

  /** Whether each node has the public keys of every node that it can reach. */
  private boolean haveAllKeys() {
    for (MemoryNode one : nodes) {
      for (MemoryNode other : nodes) {
        String id = other.local().id();
        if (network.connected(one.local().id(), id) && one.local().heads().current(id).isEmpty()) {
          return false;
        }
      }
    }
    return true;
  }

  private record NodeHeads(MemoryNode node, List<Runnable> listeners) implements HeadService {
    @Override
    public HeadsState state() {
      return node.local().heads();
    }

    @Override
    public LogTiles tiles() {
      return new MemoryTiles(node.store());
    }

    @Override
    public AutoCloseable onChange(Runnable listener) {
      listeners.add(listener);
      return () -> listeners.remove(listener);
    }

    @Override
    public List<WitnessStatus> witnesses() {
      return List.of();
    }

    @Override
    public List<Peer> peers() {
      return node.local().status().peers();
    }
  }
}
