package io.parley.gossip;

import io.parley.head.HeadStore;
import io.parley.head.HeadsState;
import io.parley.head.PublicKeys;
import io.parley.head.SignedLog;
import io.parley.local.MemoryHeadStore;
import io.parley.local.MemoryStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** A simulated machine whose disk keeps, through a power cut, only what was forced to it. */
final class SigningMachine implements HeadStore {
  /** Ends the process in the middle of a tick. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  final String id;

  /** What waits for the thread of the heads. */
  final Deque<Runnable> tasks = new ArrayDeque<>();

  SigningServer process;
  MemoryStore store = new MemoryStore();
  int protocol = Protocol.VERSION;
  int key;

  long saves;

  /** The process dies at this step of its head store; 0: never. */
  int killedAtStep;

  private MemoryStore forced = new MemoryStore();
  private MemoryHeadStore heads = new MemoryHeadStore();
  private HeadsState durable = HeadsState.EMPTY;

  SigningMachine(String id) {
    this.id = id;
  }

  void start(long seed, long elapsed) {
    tasks.clear();
    killedAtStep = 0;
    heads = new MemoryHeadStore();
    heads.saveKeys(durable.keys());
    durable.logs().forEach((origin, log) -> heads.save(List.of(log), true));
    process = new SigningServer(new Server(id, store, seed), this, key, seed);
    process.executor = tasks::add;
    process.server.protocol = protocol;
    process.server.elapsed = elapsed;
  }

  boolean isOlder() {
    return protocol < Protocol.VERSION;
  }

  void cutPower() {
    store = forced.copy();
  }

  void wipe() {
    store = new MemoryStore();
    forced = new MemoryStore();
    durable = HeadsState.EMPTY;
  }

  /** Writes all to disk, as the database does now and then. */
  void flush() {
    forced = store.copy();
    durable = heads.load();
  }

  private void step() {
    if (killedAtStep > 0 && --killedAtStep == 0) {
      throw new Killed();
    }
  }

  @Override
  public HeadsState load() {
    return heads.load();
  }

  @Override
  public void save(List<SignedLog> logs, boolean mustLast) {
    step();
    saves++;
    heads.save(logs, mustLast);
    if (mustLast) {
      flush();
    }
    step();
  }

  @Override
  public void saveKeys(List<PublicKeys> keys) {
    step();
    saves++;
    heads.saveKeys(keys);
    flush();
  }

  @Override
  public void force() {
    step();
    saves++;
    forced = store.copy();
    step();
  }
}
