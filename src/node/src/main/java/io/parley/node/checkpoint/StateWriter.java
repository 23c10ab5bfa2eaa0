package io.parley.node.checkpoint;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHasher;
import io.parley.checkpoint.StateHead;
import io.parley.node.error.SerialisationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Stores one state's bytes as they arrive, in constant memory. Closing it before it is finished
 * discards them. For one thread.
 */
public final class StateWriter implements AutoCloseable {
  /** Chunks per transaction: 1 MiB. */
  private static final int AT_ONCE = 16;

  /**
   * A state that is stored.
   *
   * @param pin protects the state until a header refers to it
   */
  public record Stored(StateHead head, Pins.Pin pin) {}

  private final ChunkStore store;
  private final Pins pins;
  private final List<Chunk> unstored = new ArrayList<>();
  private final StateHasher hasher = new StateHasher(unstored::add);

  /**
   * The store's id of the partial state. It stays empty for a small state, which is stored in one
   * transaction at the end.
   */
  private OptionalLong begun = OptionalLong.empty();

  private boolean finished;

  StateWriter(ChunkStore store, Pins pins) {
    this.store = store;
    this.pins = pins;
  }

  /** Takes the next bytes. */
  public void write(byte[] bytes, int from, int toExclusive) {
    hasher.update(bytes, from, toExclusive);
    if (unstored.size() >= AT_ONCE) {
      store();
    }
  }

  private void store() {
    if (begun.isEmpty()) {
      begun = OptionalLong.of(store.begin());
    }
    for (int from = 0; from < unstored.size(); from += AT_ONCE) {
      List<Chunk> next = unstored.subList(from, Math.min(unstored.size(), from + AT_ONCE));
      store.append(begun.getAsLong(), List.copyOf(next));
    }
    unstored.clear();
  }

  /**
   * Ends the state and returns the size and root. The state cannot be looked up by its root yet.
   *
   * @throws SerialisationException if nothing was written
   */
  public StateHead head() {
    if (hasher.size() == 0) {
      throw new SerialisationException("state: got 0 bytes, want 1 to " + StateHead.MAX_SIZE);
    }
    return hasher.head();
  }

  /** Makes the state available under its root. It repairs a damaged copy. */
  public Stored finish() {
    StateHead head = head();
    // Pin before publishing. No header refers to the state yet, so a sweep could remove it.
    Pins.Pin pin = pins.pin(head.root());
    try {
      dropDamagedList(head);
      if (begun.isPresent()) {
        store();
        store.finish(begun.getAsLong(), head);
      } else {
        store.store(
            Manifest.of(head, unstored.stream().map(Chunk::name).toList()).orElseThrow(), unstored);
      }
    } catch (RuntimeException e) {
      pin.close();
      throw e;
    }
    finished = true;
    return new Stored(head, pin);
  }

  /**
   * Removes a damaged list of chunks for this root, which the store would prefer to the new one.
   */
  private void dropDamagedList(StateHead head) {

    if (store.state(head.root()).isEmpty() && store.chunks(head.root(), 0, 1).isEmpty()) {
      return;
    }
    if (!store.state(head.root()).equals(Optional.of(head))
        || Manifest.of(head, store.chunks(head.root(), 0, StateHead.MAX_CHUNKS)).isEmpty()) {
      store.unlist(head.root());
    }
  }

  @Override
  public void close() {
    if (!finished) {
      begun.ifPresent(store::abandon);
    }
  }

  /** Stores a state from its chunks while no node runs on the store, so that nothing sweeps it. */
  public static void restore(ChunkStore store, StateHead head, Supplier<byte[]> chunks) {
    try (StateWriter out = new StateWriter(store, new Pins())) {
      Stream.generate(chunks).limit(head.chunks()).forEach(one -> out.write(one, 0, one.length));
      out.finish().pin().close();
    }
  }
}
