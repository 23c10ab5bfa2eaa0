package io.parley.api.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.api.problem.Problem;
import io.parley.api.problem.Problems;
import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import io.parley.head.Evidence;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.HeadsState;
import io.parley.head.LogTiles;
import io.parley.head.NodeKeys;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.node.head.HeadService;
import io.parley.node.head.WitnessStatus;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.ReplicaState;
import io.parley.tlog.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.function.Executable;

/** The node n1 of three, with 300 entries. The test decides who has signed what. */
final class SigningNode implements HeadService {
  private final MemoryStore store = new MemoryStore();
  final LocalNode node = new LocalNetwork(1_700_000_000_000_000L, 1).join("n1", store);
  final Origin origin = node.state().current();
  final List<PublicKeys> keys = new ArrayList<>();
  final Map<String, Peer.State> peers =
      new TreeMap<>(Map.of("n2", Peer.State.LIVE, "n3", Peer.State.LIVE));
  final List<WitnessStatus> outside = new ArrayList<>();
  final List<Evidence> evidence = new ArrayList<>();
  final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  final SignedLogs logs = new SignedLogs(this, new Entries());
  LogTiles tiles = new MemoryTiles(store);
  private List<Head> heads = List.of();

  SigningNode() {
    List.of("n1", "n2", "n3").forEach(id -> keys.add(keysOf(id, 0).publicKeys()));
    for (int i = 0; i < 300; i++) {
      NewEntry entry =
          new NewEntry(
              "orders",
              "text/plain",
              ("order " + i).getBytes(UTF_8),
              new EntryAttributes("k", null, "ann"));
      node.write(batch -> batch.append(entry));
    }
  }

  static NodeKeys keysOf(String id, int generation) {
    byte[] seed = new byte[NodeKeys.SEED_BYTES];
    seed[0] = (byte) generation;
    return new NodeKeys(id, seed);
  }

  /** A head that n1 signs as its writer, or another node as its custodian. */
  Head head(long size, String signer, String... cosigners) {
    Head head = new Head(origin, size, tiles.tree(origin, size).root(), List.of());
    head =
        keysOf(signer, 0)
            .sign(
                head,
                signer.equals("n1") ? HeadSignature.Role.WRITER : HeadSignature.Role.CUSTODIAN,
                0);
    for (String cosigner : cosigners) {
      head = keysOf(cosigner, 0).sign(head, HeadSignature.Role.PEER, 1);
    }
    return head;
  }

  void cutFirstTile() {
    node.write(
        batch -> {
          batch.pruner().cut(store.summaries(origin, null, 0, 256, 256));
          return true;
        });
  }

  void dropBody(int sequence, Absence why) {
    node.write(
        batch ->
            batch
                .pruner()
                .dropBody(store.summaries(origin, null, sequence, sequence + 1, 1).get(0), why));
  }

  void publish(Head... ascending) {
    heads = List.of(ascending);
    listeners.forEach(Runnable::run);
  }

  Policy policy(String quorum) {
    return Policy.parse(PolicyText.of(this, quorum));
  }

  static void assertRefused(String type, String cause, Executable call) {
    Problem problem = Problems.of(assertThrows(RuntimeException.class, call));
    assertEquals("urn:parley:problem:" + type, problem.type());
    assertTrue(problem.detail().contains(cause), problem.detail());
  }

  @Override
  public HeadsState state() {
    return new HeadsState(
        OriginMap.of(Map.of(origin, new SignedLog(origin, heads, true, evidence))), keys);
  }

  @Override
  public LogTiles tiles() {
    return tiles;
  }

  @Override
  public AutoCloseable onChange(Runnable listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  @Override
  public List<WitnessStatus> witnesses() {
    return outside;
  }

  @Override
  public List<Peer> peers() {
    return peers.keySet().stream()
        .map(
            id ->
                new Peer(
                    id,
                    "",
                    peers.get(id),
                    true,
                    true,
                    0,
                    0,
                    VersionVector.EMPTY,
                    null,
                    Optional.empty()))
        .toList();
  }

  private final class Entries implements LogEntries {
    @Override
    public ReplicaState state() {
      return node.state();
    }

    @Override
    public Optional<Entry> entry(Origin of, long sequence) {
      return headers(of, sequence, sequence + 1).stream().findFirst();
    }

    @Override
    public List<Entry> headers(Origin of, long from, long to) {
      long first = firstSequence(of);
      return from < first || to > state().of(of).log().size()
          ? List.of()
          : store
              .entries(of, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE)
              .subList((int) (from - first), (int) (to - first));
    }
  }
}
