package io.parley.export;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.SetHash;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Checks that the exporting node's data is complete. An import would take a missing body or value
 * as lost or deleted, although a peer of the exporting node may still have it.
 */
final class SourceCheck {
  /** About five seconds; see {@link ExportHost#pause}. */
  private static final int MAX_PAUSES = 50;

  private SourceCheck() {}

  /**
   * Waits until the node has found an erasure, expiry or other cause for each absent body, in the
   * logs that have writes after these versions.
   */
  static void awaitBodies(ExportHost host, VersionVector after) {
    for (int pauses = 0; ; pauses++) {
      ReplicaState state = host.read(() -> host.replica().state());
      if (Collections.disjoint(
          state.unverified().asMap().keySet(), state.version().above(after).keySet())) {
        return;
      }
      if (pauses == MAX_PAUSES) {
        throw new ExportException(
            ExportException.Kind.UNAVAILABLE,
            0,
            "this node still waits for bodies or their records; let it finish its catch-up or import");
      }
      host.pause();
    }
  }

  /** Compares an origin's named cells with their hash. */
  static void requireAllCells(ExportHost host, Origin origin, long position) {
    Supplier<OriginState> state = () -> host.replica().state().of(origin);
    OriginPages.Read<NamedCell> stepwise =
        (same, after, upTo, max, bytes) ->
            host.read(() -> host.replica().store().named(same, after, upTo, max, bytes));
    // The first pass lets the writer work between its reads, so a cell that is replaced meanwhile
    // causes a false mismatch. Only then does a second pass stop the writer for the whole origin.
    if (!matches(stepwise, host.read(state))
        && !host.read(() -> matches(host.replica().store()::named, state.get()))) {
      throw new ExportException(
          ExportException.Kind.UNAVAILABLE,
          position,
          "the stored cells of "
              + origin
              + " do not match their hash; verify this node, or export at another one");
    }
  }

  private static boolean matches(OriginPages.Read<NamedCell> read, OriginState state) {
    SetHash sum = SetHash.empty();
    for (List<NamedCell> page : OriginPages.of(read, state)) {
      for (NamedCell cell : page) {
        sum = cell.live() ? sum.add(cell.canonical()) : sum;
      }
    }
    return sum.equals(state.cells());
  }
}
