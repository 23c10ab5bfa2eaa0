package io.parley.node.checkpoint;

import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.checkpoint.Transfer;
import io.parley.checkpoint.TransferTransport;
import io.parley.hazelcast.ReceivedTransfer;
import io.parley.merkle.Hash;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Stores the states of checkpoints and of consumer groups, fetches them from peers, and removes
 * unused ones. A <b>state</b> is any bytes, split into chunks and named by their Merkle root. A
 * {@linkplain Pins pin} keeps a state from being removed while it is in use. Thread-safe.
 */
public final class StateStorage {
  /** Supplies received messages, up to a count and a byte limit. */
  public interface Mail {
    List<ReceivedTransfer> drain(int max, long bytes);
  }

  final Pins pins = new Pins();
  final Transfers transfers;
  final CheckpointCounts counts;
  final ChunkReader chunks;
  private final ChunkStore store;
  private final Sweeper sweeper;
  private final StateVerifier verifier;

  public StateStorage(
      ChunkStore store,
      StateHost host,
      TransferTransport transport,
      Mail mail,
      Random random,
      Executor executor) {
    this.store = store;
    this.transfers =
        new Transfers(new Transfer(store, transport, random), store, pins, host, mail, executor);
    this.counts = new CheckpointCounts(() -> transfers.statistics().damaged());
    this.chunks = new ChunkReader(store, transfers, counts);
    this.sweeper = new Sweeper(store, pins, host);
    this.verifier = new StateVerifier(store, chunks, transfers, host);
  }

  /** Keeps these states until the pin is closed. */
  public Pins.Pin pin(Collection<StateHead> states) {
    return pins.pin(states);
  }

  /** Begins a state, for {@link #finish}. */
  public StateWriter writer() {
    return new StateWriter(store, pins);
  }

  /** Makes a written state available, and pins it. */
  public Pins.Pin finish(StateWriter writer) {
    StateWriter.Stored stored = writer.finish();
    transfers.stored(stored.head());
    return stored.pin();
  }

  /** Whether all bytes of a pinned state are here. It does not read them. */
  public boolean holds(StateHead state) {
    return store.state(state.root()).equals(Optional.of(state))
        && store.missing(state.root(), 1).isEmpty();
  }

  public StateVerifier verifier() {
    return verifier;
  }

  /**
   * Reads a pinned state's chunks by index, without waiting for peers. Empty unless it verifies.
   */
  public IntFunction<Optional<byte[]>> localChunks(StateHead state) {
    Optional<Manifest> manifest =
        Manifest.of(state, store.chunks(state.root(), 0, StateHead.MAX_CHUNKS));
    return index -> manifest.flatMap(list -> chunks.read(list.chunks().get(index)).whole());
  }

  /** Writes a pinned state, each chunk checked before it is written. */
  public void copy(StateHead state, OutputStream out) throws IOException {
    String what = "state " + state.root().hex();
    for (Hash name : chunks.manifest(state, what).chunks()) {
      out.write(chunks.require(name, what));
    }
  }

  /** Call it once a second. */
  public void tick() {
    transfers.tick();
  }

  /** Messages have arrived, or the kept states have changed. */
  public void wakeUp() {
    transfers.look();
  }

  /**
   * Removes some unused states. One thread calls it once a second, and again while it returns true.
   */
  public boolean sweep() {
    return sweeper.step();
  }

  /** The result tells whether all states that are unused now have been removed. */
  public BooleanSupplier sweepAll() {
    return sweeper.passes.ask();
  }
}
