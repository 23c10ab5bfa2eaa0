package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoints;
import io.parley.checkpoint.ChunkStore;
import io.parley.concurrent.Passes;
import io.parley.merkle.Hash;
import io.parley.replica.CheckpointCells;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes the stored states that no checkpoint or consumer group names and nothing has pinned. For
 * one thread at a time.
 *
 * <p>It sweeps in small steps: at once when the checkpoints' states change, and otherwise every few
 * ticks. An erasure can ask for a <b>pass</b>, which ends only when every state that was unused at
 * its start is gone, including those that were still pinned then. For example, a member has
 * uploaded a state with ann's data, and never commits it. The upload pins the state until it
 * expires, and the erasure of ann stays unfinished until a later step has removed it.
 */
final class Sweeper {
  /** How many chunks one step sweeps. Writes and other due work run between steps. */
  private static final int SWEPT_CHUNKS = 64;

  /** How often to sweep even if nothing changed, because a crash or an ended pin leaves chunks. */
  private static final int IDLE_TICKS = 60;

  /**
   * The ticks between sweeps while the states of groups change. They do so all the time, so one
   * sweep handles the changes of several ticks.
   */
  private static final int BUSY_TICKS = 5;

  final Passes passes = new Passes();

  private final ChunkStore store;
  private final Pins pins;
  private final StateHost host;

  /** The checkpoints at the last step. */
  private @Nullable CheckpointCells lastCheckpoints;

  /** The roots of the checkpoints' states at the last finished sweep. Null forces another sweep. */
  private @Nullable Set<Hash> sweptRoots;

  /** The {@link KeptStates.View#number} at the last sweep. */
  private long sweptView;

  private int ticks;

  /**
   * Whether the last sweep had to keep a state only because it was pinned. Such a pin usually ends
   * soon, as does the transfer's pin on the states of a checkpoint that was just removed.
   */
  private boolean heldBack;

  /** The unnamed states whose pins the present pass waits for. Null between passes. */
  private @Nullable Set<Hash> awaitedPins;

  Sweeper(ChunkStore store, Pins pins, StateHost host) {
    this.store = store;
    this.pins = pins;
    this.host = host;
  }

  /** Takes a step if one is due, and returns whether the next one is. */
  boolean step() {
    if (host.doubtful().getAsBoolean()) {
      return false;
    }
    CheckpointCells present = host.checkpoints();
    // Sweep at once if the checkpoints name other states than at the last sweep. The first
    // test only saves collecting their roots on every tick.
    if (!present.equals(lastCheckpoints) && !roots(present).equals(sweptRoots)) {
      sweptRoots = null;
    }
    lastCheckpoints = present;
    KeptStates.View view = host.kept().view();
    boolean busy = view.complete() && (heldBack || view.number() != sweptView);
    if (sweptRoots != null && !passes.isAwaited() && ++ticks < (busy ? BUSY_TICKS : IDLE_TICKS)) {
      return false;
    }
    ticks = 0;
    sweptView = view.number();
    host.kept().retry();
    // The sweep reads the roots again under the lock of the pins. A state is pinned until a commit
    // names it, so it is then seen either as pinned or as named.
    boolean more = pins.removing(this::sweep);
    sweptRoots = more ? null : roots(present);
    return more;
  }

  private boolean sweep(Set<Hash> pinned) {
    if (host.doubtful().getAsBoolean()) {
      // A commit in doubt may have written cells that are not known yet.
      return false;
    }
    if (awaitedPins == null && passes.isAwaited()) {
      passes.begin();
      awaitedPins = new HashSet<>(pinned);
    }
    KeptStates.View view = host.kept().view();
    Set<Hash> keep = roots(host.checkpoints());
    view.states().forEach(state -> keep.add(state.root()));
    // A group's cell could not be read, and it may name any state.
    if (!view.complete()) {
      return false;
    }
    // The pass stops waiting for a state once that is named, or is unpinned and so can be swept.
    if (awaitedPins != null) {
      awaitedPins.removeIf(root -> keep.contains(root) || !pinned.contains(root));
    }
    heldBack = keep.addAll(pinned);
    boolean more = store.sweep(keep, SWEPT_CHUNKS);
    if (!more && awaitedPins != null && awaitedPins.isEmpty()) {
      awaitedPins = null;
      passes.end();
    }
    return more;
  }

  private static Set<Hash> roots(CheckpointCells checkpoints) {
    Set<Hash> roots = new HashSet<>();
    Checkpoints.states(checkpoints).forEach(state -> roots.add(state.root()));
    return roots;
  }
}
