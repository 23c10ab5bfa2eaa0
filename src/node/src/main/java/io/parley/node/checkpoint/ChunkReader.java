package io.parley.node.checkpoint;

import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.node.error.CheckpointVerificationFailedException;
import io.parley.node.error.ReplicationException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads and checks chunks and manifests. Fetches damaged or missing ones from a peer. Thread-safe.
 */
final class ChunkReader {
  /** How long a reader waits for a fetch. A peer that has the chunk needs less time. */
  private static final Duration FETCH = Duration.ofSeconds(5);

  private final ChunkStore store;
  private final Transfers transfers;
  private final CheckpointCounts counts;

  ChunkReader(ChunkStore store, Transfers transfers, CheckpointCounts counts) {
    this.store = store;
    this.transfers = transfers;
    this.counts = counts;
  }

  /**
   * What the store has under a chunk's name.
   *
   * @param bytes empty if they are missing
   * @param hash what they hash to
   */
  record Reading(Hash name, Optional<byte[]> bytes, Optional<Hash> hash) {
    /** The bytes, if their hash matches the name. */
    Optional<byte[]> whole() {
      return hash.equals(Optional.of(name)) ? bytes : Optional.empty();
    }
  }

  /** Reads a chunk. If it is damaged, marks it as missing and requests it from peers. */
  Reading read(Hash name) {
    Optional<byte[]> bytes = store.chunk(name);
    Reading reading = new Reading(name, bytes, bytes.map(MerkleTree::leafHash));
    if (bytes.isPresent() && reading.whole().isEmpty()) {
      counts.failedVerification();
      transfers.lostChunk(name);
    }
    return reading;
  }

  /**
   * The chunk's bytes; blocks while a peer is asked for it.
   *
   * @param what where it is needed, for the message
   * @throws CheckpointVerificationFailedException if it is damaged and no peer has an intact copy
   * @throws ReplicationException if it has not arrived yet
   */
  byte[] require(Hash name, String what) {
    Reading first = read(name);
    if (first.whole().isPresent()) {
      return first.whole().get();
    }
    if (first.bytes().isEmpty()) {
      transfers.lostChunk(name);
    }
    transfers.fetch(name, FETCH);
    return read(name).whole().orElseThrow(() -> unavailable(first, what));
  }

  private static RuntimeException unavailable(Reading reading, String what) {
    String name = reading.name().hex();
    return reading.hash().isPresent()
        ? new CheckpointVerificationFailedException(
            "%s: chunk %s is damaged here: its bytes hash to %s, and no peer sent it whole; try another node"
                .formatted(what, name, reading.hash().get().hex()))
        : new ReplicationException(
            "%s: chunk %s is not here yet, and no peer sent it; try again later, or at another node"
                .formatted(what, name));
  }

  /** Marks a damaged manifest as missing and requests it from peers. */
  void damagedList(Hash root) {
    counts.failedVerification();
    transfers.lostList(root);
  }

  /**
   * The list of a state's chunks. A damaged or missing one is requested from peers.
   *
   * @param what whose state it is, for the message
   * @throws CheckpointVerificationFailedException if the list is damaged
   * @throws ReplicationException if it has not arrived yet
   */
  Manifest manifest(StateHead head, String what) {
    List<Hash> names = store.chunks(head.root(), 0, StateHead.MAX_CHUNKS);
    Optional<Manifest> manifest = Manifest.of(head, names);
    if (manifest.isPresent()) {
      return manifest.get();
    }
    if (names.isEmpty()) {
      transfers.lostList(head.root());
      throw new ReplicationException(
          "%s: the list of its chunks is not here yet; try again later, or at another node"
              .formatted(what));
    }
    damagedList(head.root());
    throw new CheckpointVerificationFailedException(
        "%s: the list of its chunks is damaged here: got root %s over %d, want %s over %d; it is fetched again from a peer"
            .formatted(
                what,
                MerkleTree.root(names).hex(),
                names.size(),
                head.root().hex(),
                head.chunks()));
  }
}
