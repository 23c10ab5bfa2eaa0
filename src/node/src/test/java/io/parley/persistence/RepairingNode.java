package io.parley.persistence;

import io.parley.crdt.VersionVector;
import io.parley.gossip.ClockReading;
import io.parley.gossip.Committer;
import io.parley.gossip.Gossip;
import io.parley.gossip.GossipSettings;
import io.parley.gossip.Message;
import io.parley.gossip.PushMessage;
import io.parley.gossip.Repairs;
import io.parley.gossip.Transport;
import io.parley.replica.Delta;
import io.parley.replica.Replica;
import io.parley.replica.Replicas;
import io.parley.replica.Scrub;
import io.parley.replica.WriteBatch;
import io.parley.retention.Cleaner;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/** A node of the real core on a real database. The test delivers its messages. */
final class RepairingNode implements Transport {
  final String id;
  final Database database;
  final Deque<Message> outbox = new ArrayDeque<>();
  JpaStore store;
  JpaRepairStore rows;
  Replica replica;
  Repairs repairs;
  private Gossip gossip;
  private Committer committer;
  private long elapsed;

  RepairingNode(String id, Database database) {
    this.id = id;
    this.database = database;
    start();
  }

  /** Starts anew, with nothing but the database. */
  void start() {
    if (store != null) {
      store.end();
    }
    store = database.store();
    rows = new JpaRepairStore(store);
    replica = Replica.open(id, store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    gossip = new Gossip(replica, this, new Random(1), GossipSettings.DEFAULT);
    committer = new Committer(replica, gossip);
    repairs = new Repairs(replica, rows, gossip, committer, this, new Random(1));
    gossip.onRepair(repairs::receive);
    gossip.peerUp(id.equals("a") ? "b" : "a", "");
  }

  void receive(Message message) {
    elapsed += 10_000;
    WriteBatch batch = committer.begin(new ClockReading(Replicas.NOW, elapsed));
    gossip.receive(message, batch);
    committer.commit(batch);
  }

  /** A step of the cleaner, as a node without live peers runs it. */
  void clean() {
    if (!gossip.writable()) {
      String peer = id.equals("a") ? "b" : "a";
      gossip.peerDown(peer);
      while (!gossip.writable()) {
        elapsed += 1_000_000;
        gossip.round(new ClockReading(Replicas.NOW, elapsed));
      }
      gossip.peerUp(peer, "");
      outbox.clear();
    }
    WriteBatch batch = committer.begin(new ClockReading(Replicas.NOW, elapsed));
    new Cleaner(replica, gossip, store.index(), new LocalRecords(store), Cleaner.Options.DEFAULT)
        .step(batch, batch.now());
    committer.commit(batch);
  }

  boolean mayLackCells() {
    return gossip.retention().mayLackCells();
  }

  void scrub() {
    Scrub scrub = new Scrub(rows);
    while (!scrub.step(replica.state())) {
      // The next rows.
    }
  }

  /** All cells, as they would be sent to a new node. */
  List<Delta> cells() {
    return Replicas.page(replica, VersionVector.EMPTY, Long.MAX_VALUE).deltas();
  }

  @Override
  public void send(String node, Message message) {
    outbox.add(message);
  }

  @Override
  public void broadcast(PushMessage message) {
    outbox.add(message);
  }
}
