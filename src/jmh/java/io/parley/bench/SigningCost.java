package io.parley.bench;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.NodeKeys;
import io.parley.merkle.MerkleTree;
import io.parley.replica.ReplicaState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Appends to one of three nodes, in alternating rounds with and without signing and cosigning. */
final class SigningCost implements Measurement {
  private static final int NODES = 3;
  private static final int PAIRS = Integer.getInteger("parley.bench.pairs", 20);

  /** Whole seconds, so that each round has the same number of heads. */
  private static final Duration ROUND = Duration.ofSeconds(2);

  @Override
  public List<Row> run(Path folder) throws Exception {
    List<Integer> ports = Ports.free(NODES);
    List<ClusterNode> nodes = new ArrayList<>();
    try {
      warmUpSignatures();
      for (int i = 0; i < NODES; i++) {
        nodes.add(
            new ClusterNode("n" + i, ports.get(i), ports, folder.resolve("n" + i), state -> {}));
      }
      for (ClusterNode node : nodes) {
        node.awaitJoined(NODES - 1);
      }
      for (int i = 0; i < PAIRS / 2; i++) {
        rate(nodes, i % 2 == 0 ? 1 : 64, true);
      }
      return List.of(measure(nodes, 1), measure(nodes, 64));
    } finally {
      nodes.forEach(ClusterNode::close);
    }
  }

  /** At a head a second, the compiler would be busy with Ed25519 throughout the run. */
  private static void warmUpSignatures() {
    NodeKeys keys = new NodeKeys("n", new byte[NodeKeys.SEED_BYTES]);
    Head head = new Head(new Origin("n", 1), 1, MerkleTree.emptyRoot(), List.of());
    for (int i = 0; i < 300; i++) {
      HeadSignature signature = keys.sign(head, HeadSignature.Role.WRITER, 0).signature();
      if (!signature.key().verifies(head.text(), signature.bytes())) {
        throw new AssertionError("A signature does not verify");
      }
    }
  }

  private static Row measure(List<ClusterNode> nodes, int callers) throws InterruptedException {
    double[] with = new double[PAIRS];
    double[] without = new double[PAIRS];
    double[] ratios = new double[PAIRS];
    for (int pair = 0; pair < PAIRS; pair++) {
      for (boolean signing : List.of(pair % 2 == 0, pair % 2 != 0)) {
        (signing ? with : without)[pair] = rate(nodes, callers, signing);
      }
      ratios[pair] = with[pair] / without[pair];
    }
    awaitCosigned(nodes);
    Arrays.sort(ratios);
    return Row.atLeast(
        "Replicated appends, %d at once, with / without signing (quartiles %s, %s)"
            .formatted(callers, Row.number(ratios[PAIRS / 4]), Row.number(ratios[3 * PAIRS / 4])),
        Row.number(Rounds.median(with)) + "/s",
        Row.number(Rounds.median(without)) + "/s",
        Rounds.median(ratios),
        0.95);
  }

  /** Counts until the peers have caught up, so that no round pays for the one before. */
  private static double rate(List<ClusterNode> nodes, int callers, boolean signing)
      throws InterruptedException {
    nodes.forEach(node -> node.signing(signing));
    long before = System.nanoTime();
    long appended = Callers.run(nodes.get(0).writer(), callers, ROUND);
    long entries = nodes.get(0).writer().state().entries();
    Deadline deadline = new Deadline("replication", Duration.ofSeconds(60));
    while (nodes.stream().anyMatch(node -> node.writer().state().entries() < entries)) {
      deadline.pause(Duration.ofMillis(2));
    }
    return appended * 1e9 / (System.nanoTime() - before);
  }

  private static void awaitCosigned(List<ClusterNode> nodes) throws InterruptedException {
    nodes.forEach(node -> node.signing(true));
    ReplicaState state = nodes.get(0).writer().state();
    Deadline deadline = new Deadline("cosigning", Duration.ofSeconds(60));
    while (nodes
        .get(0)
        .heads()
        .log(state.current())
        .covering(state.entries() - 1)
        .filter(head -> head.witnesses().size() == NODES - 1)
        .isEmpty()) {
      deadline.pause(Duration.ofMillis(50));
    }
  }
}
