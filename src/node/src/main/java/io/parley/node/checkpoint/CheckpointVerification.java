package io.parley.node.checkpoint;

import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.node.error.CheckpointVerificationFailedException;
import io.parley.node.error.ReplicationException;
import io.parley.persistence.CompletedCheckpoint;
import io.parley.replica.HeaderCell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Hashes all states of one checkpoint again, a chunk at a time. For one thread. */
final class CheckpointVerification {
  private final ChunkStore store;
  private final ChunkReader chunks;
  private final Transfers transfers;
  private final Pins pins;
  private final List<String> mismatches = new ArrayList<>();
  private long read;

  CheckpointVerification(ChunkStore store, ChunkReader chunks, Transfers transfers, Pins pins) {
    this.store = store;
    this.chunks = chunks;
    this.transfers = transfers;
    this.pins = pins;
  }

  /**
   * Checks bytes, chunk names, roots and the combined root. Reports a damaged chunk and requests it
   * from peers, so the next verification may find it intact.
   *
   * @param recorded the record stored when the checkpoint completed; empty if it is not complete
   */
  CheckpointReport run(Checkpoint checkpoint, Optional<CompletedCheckpoint> recorded) {
    for (HeaderCell header : checkpoint.headers().values()) {
      Pins.Pin pin = pins.pin(header.root());
      try {
        state(header);
      } finally {
        pin.close();
      }
    }
    if (checkpoint.headers().isEmpty()) {
      mismatch("The checkpoint has no states, so there is nothing to verify.");
    }
    if (checkpoint.complete()) {
      Hash root = checkpoint.combined().root();
      if (recorded.isEmpty() || !recorded.get().combinedRoot().equals(root)) {
        mismatch(
            "combined root: got %s from the headers, want the recorded %s"
                .formatted(root.hex(), recorded.map(t -> t.combinedRoot().hex()).orElse("none")));
      }
    }
    return new CheckpointReport(mismatches.isEmpty(), read, mismatches);
  }

  private void state(HeaderCell header) {
    StateHead head = new StateHead(header.size(), header.root());
    String what = "state of " + header.node();
    Manifest manifest;
    try {
      manifest = chunks.manifest(head, what);
    } catch (CheckpointVerificationFailedException | ReplicationException e) {
      mismatch(e.getMessage());
      return;
    }
    Set<Hash> missing = Set.copyOf(store.missing(head.root(), StateHead.MAX_CHUNKS));
    long size = 0;
    int index = 0;
    for (Hash name : manifest.chunks()) {
      size += chunk(what + ", chunk " + index, name, missing);
      index++;
    }
    if (size != head.size()) {
      mismatch("%s: got %d whole bytes, want %d".formatted(what, size, head.size()));
    } else if (!store.state(head.root()).equals(Optional.of(head))) {
      // All chunks are here, but a peer that asks would get the wrong size.
      chunks.damagedList(head.root());
      mismatch(
          "%s: its size is stored as %s, want %d"
              .formatted(
                  what,
                  store.state(head.root()).map(s -> "" + s.size()).orElse("none"),
                  head.size()));
    }
  }

  /** Returns the chunk's size in bytes, or 0 if it is missing or damaged. */
  private int chunk(String what, Hash name, Set<Hash> missing) {
    read++;
    ChunkReader.Reading reading = chunks.read(name);
    if (reading.whole().isPresent()) {
      return reading.whole().get().length;
    }
    if (reading.hash().isPresent()) {
      mismatch(
          "%s: got bytes that hash to %s, want %s"
              .formatted(what, reading.hash().get().hex(), name.hex()));
    } else {
      mismatch("%s: %s is not here".formatted(what, name.hex()));
      // The store does not know yet that it lacks this chunk, so no transfer would fetch it.
      if (!missing.contains(name)) {
        transfers.lostChunk(name);
      }
    }
    return 0;
  }

  private void mismatch(String text) {
    if (mismatches.size() < CheckpointReport.MAX) {
      mismatches.add(text);
    }
  }
}
