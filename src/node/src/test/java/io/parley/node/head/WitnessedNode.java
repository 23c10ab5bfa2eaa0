package io.parley.node.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.head.HeadSignature.Role;
import io.parley.head.HeadsState;
import io.parley.head.NodeKeys;
import io.parley.head.PrunedException;
import io.parley.head.SignedLog;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.node.config.WitnessSettings;
import io.parley.replica.StoreException;
import io.parley.tlog.Tile;
import io.parley.tlog.VerifierKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** The logs and heads of node n1, connected to outside witnesses. */
final class WitnessedNode implements AutoCloseable {
  static final Origin LOG = Origin.parse("n1~0000000000000002");

  final List<Thread> threads = new CopyOnWriteArrayList<>();

  /** Each head that came back from a witness, with that cosignature. */
  final List<Head> cosigned = new CopyOnWriteArrayList<>();

  volatile boolean damaged;
  volatile int prunedTiles;
  volatile boolean dropsCosignatures;
  NodeKeys keys = new NodeKeys("n1", new byte[32]);

  private final Map<Origin, List<Hash>> leaves = new ConcurrentHashMap<>();
  private final Map<Origin, SignedLog> logs = new HashMap<>();
  private volatile OutsideWitnesses witnesses;

  /** Starts or restarts with this setting. */
  void start(String setting, Duration timeout, Duration backoff) {
    close();
    witnesses =
        new OutsideWitnesses(
            WitnessSettings.WITNESSES.value(setting),
            "n1",
            this::read,
            this::keep,
            this::thread,
            timeout,
            backoff);
    update();
  }

  /** Gives the log this size. Logs with different content contradict each other. */
  synchronized Head sign(Origin origin, int size, String content) {
    List<Hash> all =
        IntStream.range(0, size)
            .mapToObj(i -> MerkleTree.leafHash((content + i).getBytes(UTF_8)))
            .toList();
    leaves.put(origin, all);
    return publish(
        keys.sign(new Head(origin, size, MerkleTree.root(all), List.of()), Role.WRITER, 0));
  }

  Head sign(Origin origin, int size) {
    return sign(origin, size, "entry");
  }

  /** Makes this the log's only head. */
  synchronized Head publish(Head head) {
    logs.put(
        head.origin(),
        new SignedLog(head.origin(), List.of(head), head.origin().equals(LOG), List.of()));
    update();
    return head;
  }

  WitnessStatus status(int witness) {
    return witnesses.statuses().get(witness);
  }

  private synchronized void update() {
    if (witnesses != null) {
      witnesses.update(new HeadsState(OriginMap.of(logs), List.of()));
    }
  }

  private synchronized void keep(Head head, VerifierKey key, byte[] signature) {
    List<HeadSignature> added =
        List.of(new HeadSignature(Role.OUTSIDE, key.name(), key, signature));
    Head latest = logs.get(head.origin()).latest().orElseThrow();
    if (!dropsCosignatures && latest.text().equals(head.text())) {
      publish(latest.with(added));
    }
    cosigned.add(head.with(added));
  }

  private List<Hash> read(Origin origin, Tile tile) {
    if (damaged) {
      throw new StoreException("A tile is damaged", null);
    }
    if (tile.level() == 0 && tile.index() < prunedTiles) {
      throw new PrunedException(origin, tile);
    }
    int span = 1 << (8 * tile.level());
    int first = (int) tile.index() * 256;
    return IntStream.range(first, first + tile.width())
        .mapToObj(i -> MerkleTree.root(leaves.get(origin).subList(i * span, (i + 1) * span)))
        .toList();
  }

  private Thread thread(Runnable work) {
    Thread thread = new Thread(work);
    threads.add(thread);
    return thread;
  }

  @Override
  public void close() {
    if (witnesses != null) {
      witnesses.close();
    }
  }
}
