package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.ChunkProof;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.Opening;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.NodeNotRegisteredException;
import io.parley.node.error.StaleStateException;
import io.parley.node.error.UnknownNameException;
import io.parley.replica.HeaderCell;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads submitted states back, and proves their chunks. Thread-safe. */
public final class StoredStates {
  private final CheckpointService checkpoints;
  private final ChunkReader chunks;
  private final Pins pins;

  StoredStates(CheckpointService checkpoints, ChunkReader chunks, Pins pins) {
    this.checkpoints = checkpoints;
    this.chunks = chunks;
    this.pins = pins;
  }

  /**
   * Opens the state that a node submitted.
   *
   * @throws UnknownNameException if the checkpoint is not known here
   * @throws NodeNotRegisteredException if the node is not expected, or has not submitted yet
   * @throws MergeConflictException if two series share the id
   */
  public StoredState open(String id, String node) {
    HeaderCell header = readable(checkpoints.find(id).checkpoint(), node);
    return new StoredState(header, chunks, pins.pin(header.root()));
  }

  /**
   * As {@link #header}, but refuses an id that two series share. A read names only the id, so an
   * application would otherwise recover from the other one's state. The nodes' snapshots stay
   * readable, so that no application can prevent a revert.
   */
  public static HeaderCell readable(Checkpoint checkpoint, String node) {
    if (checkpoint.isIdShared() && !checkpoint.barrier().automatic()) {
      throw new MergeConflictException(
          "The checkpoint \"%s\" is conflicted, because two series have opened its id. Use an earlier checkpoint. If you remove this one, the id passes to the series that opened it later."
              .formatted(checkpoint.id()));
    }
    return header(checkpoint, node);
  }

  /** The header of a node's state. Throws {@link NodeNotRegisteredException} if it has none. */
  public static HeaderCell header(Checkpoint checkpoint, String node) {
    return Optional.ofNullable(checkpoint.headers().get(node))
        .orElseThrow(
            () ->
                new NodeNotRegisteredException(
                    "node: got \"%s\", want one that is in \"%s\": %s"
                        .formatted(node, checkpoint.id(), checkpoint.headers().keySet())));
  }

  /**
   * The proof that a chunk is under the combined root.
   *
   * @throws StaleStateException if the checkpoint is not complete
   * @throws UnknownNameException if the state has no such chunk
   */
  public ChunkProof prove(String id, String node, int index) {
    CheckpointView view = checkpoints.find(id);
    Checkpoint checkpoint = view.checkpoint();
    HeaderCell header = header(checkpoint, node);
    if (!checkpoint.complete()) {
      throw new StaleStateException(
          "checkpoint \"%s\": is %s, missing %s; want a complete one: only that has a combined root"
              .formatted(id, view.status().name().toLowerCase(Locale.ROOT), checkpoint.missing()));
    }
    List<Hash> names = manifest(header).chunks();
    if (index < 0 || index >= names.size()) {
      throw new UnknownNameException("chunk: got " + index + ", want 0 to " + (names.size() - 1));
    }
    return ChunkProof.of(
        Opening.of(checkpoint.barrier()), checkpoint.combined(), node, names, index);
  }

  /**
   * What a state adds to the one before it.
   *
   * @param since the checkpoint of that state; empty if none is kept
   */
  public record Increment(long size, long newBytes, Optional<String> since) {}

  /**
   * Compares a state with the node's previous one. It must be of the same series, and automatic if
   * this one is. Fails like {@link #header}.
   */
  public Increment increment(String id, String node) {
    Checkpoint checkpoint = checkpoints.find(id).checkpoint();
    HeaderCell header = header(checkpoint, node);
    Optional<HeaderCell> previous =
        checkpoints.all().stream()
            .map(CheckpointView::checkpoint)
            .filter(other -> other.complete() && other.headers().containsKey(node))
            .filter(other -> other.isIn(checkpoint.series()))
            .filter(other -> other.barrier().automatic() == checkpoint.barrier().automatic())
            .filter(other -> other.openedAt() < checkpoint.openedAt())
            .max(Comparator.comparingLong(Checkpoint::openedAt))
            .map(other -> header(other, node));
    List<Hash> known = previous.map(one -> manifest(one).chunks()).orElse(List.of());
    return new Increment(
        header.size(), manifest(header).bytesBeyond(known), previous.map(HeaderCell::id));
  }

  private Manifest manifest(HeaderCell header) {
    return chunks.manifest(
        new StateHead(header.size(), header.root()),
        "state of " + header.node() + " in \"" + header.id() + "\"");
  }
}
