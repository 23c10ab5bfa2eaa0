package io.parley.node.checkpoint;

import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.node.error.ReplicationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Verifies whole states, and completes or repairs them from peers. Thread-safe. */
public final class StateVerifier {
  /**
   * How often peers are asked. A check hashes the chunks only once none is missing, so the first
   * fetch may reveal damage that needs a second.
   */
  private static final int FETCHES = 2;

  /** Even after the deadline, a nearby peer gets time to respond. */
  private static final Duration MIN_WAIT = Duration.ofMillis(500);

  /**
   * Why a state cannot be read.
   *
   * @param damaged false if its bytes never reached this node
   */
  public record Fault(StateHead state, boolean damaged, String detail) {}

  private final ChunkStore store;
  private final ChunkReader chunks;
  private final Transfers transfers;
  private final StateHost host;

  StateVerifier(ChunkStore store, ChunkReader chunks, Transfers transfers, StateHost host) {
    this.store = store;
    this.chunks = chunks;
    this.transfers = transfers;
    this.host = host;
  }

  /**
   * Reads all bytes of these pinned states. Empty if they verify.
   *
   * @param deadline of waiting for peers, by {@link System#nanoTime}
   * @throws ReplicationException if they are still arriving then
   */
  public Optional<Fault> verify(List<StateHead> states, long deadline) {
    List<Fault> faults = states.stream().flatMap(state -> check(state).stream()).toList();
    Transfers.Fetched fetched = Transfers.Fetched.WHOLE;
    for (int i = 0; i < FETCHES && !faults.isEmpty() && fetched == Transfers.Fetched.WHOLE; i++) {
      Duration left = Duration.ofNanos(Math.max(MIN_WAIT.toNanos(), deadline - System.nanoTime()));
      fetched = transfers.fetch(faults.stream().map(Fault::state).toList(), left);
      faults = faults.stream().flatMap(fault -> checkAgain(fault).stream()).toList();
    }
    if (!faults.isEmpty() && fetched == Transfers.Fetched.ARRIVING) {
      throw new ReplicationException("This node is still fetching the state from its peers; retry");
    }
    // Missing bytes count as damage if this node once had them. Damage is reported in preference.
    boolean lost = fetched == Transfers.Fetched.LOST;
    return faults.stream()
        .map(
            fault ->
                lost || wasStoredHere(fault.state())
                    ? new Fault(fault.state(), true, fault.detail())
                    : fault)
        .max(Comparator.comparing(Fault::damaged));
  }

  /**
   * Checks a faulty state after a fetch. If it is still faulty, an earlier finding of damage is
   * kept, because damaged bytes are deleted when they are found, and now look merely missing.
   */
  private Optional<Fault> checkAgain(Fault before) {
    return check(before.state()).map(now -> before.damaged() ? before : now);
  }

  /**
   * Whether this incarnation of the node has committed a group's checkpoint with the state. It does
   * that only while it holds all the bytes, so any that are missing now were lost.
   */
  private boolean wasStoredHere(StateHead state) {
    Origin self = host.state().get().current();
    return host.kept().view().cells().stream()
        .anyMatch(cell -> cell.stamp().origin().equals(self) && cell.latest().contains(state));
  }

  private Optional<Fault> check(StateHead state) {
    Hash root = state.root();
    boolean known = store.state(root).isPresent();
    List<Hash> names = store.chunks(root, 0, StateHead.MAX_CHUNKS);
    if (!known && names.isEmpty()) {
      return Optional.of(new Fault(state, false, "its bytes are missing"));
    }
    if (Manifest.of(state, names).isEmpty()) {
      chunks.damagedList(root);
      return Optional.of(new Fault(state, true, "the list of its chunks does not match its root"));
    }
    if (!store.missing(root, 1).isEmpty()) {
      return Optional.of(new Fault(state, false, "some of its chunks are missing"));
    }
    List<Integer> damaged = new ArrayList<>();
    for (int i = 0; i < names.size(); i++) {
      ChunkReader.Reading reading = chunks.read(names.get(i));
      if (reading.bytes().isEmpty()) {
        transfers.lostChunk(names.get(i));
      }
      if (reading.whole().isEmpty()) {
        damaged.add(i);
      }
    }
    return damaged.stream()
        .findFirst()
        .map(i -> new Fault(state, true, "chunk " + i + " does not match its hash"));
  }
}
