package io.parley.checkpoint;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import io.parley.replica.InDoubtException;
import io.parley.replica.StoreException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A chunk store that fails or corrupts chunks on demand. It rejects invalid data. */
final class FaultyChunkStore implements ChunkStore {
  private final ChunkStore store;
  private final Set<Hash> rotten = new HashSet<>();
  private final Map<Hash, Integer> stored = new HashMap<>();
  private BooleanSupplier fails = () -> false;
  private BooleanSupplier failsAfterwards = () -> false;

  FaultyChunkStore(ChunkStore store) {
    this.store = store;
  }

  /** Decides whether the next call fails without changing anything. */
  void fails(BooleanSupplier next) {
    fails = next;
  }

  /** Decides whether the next write fails after taking effect. */
  void failsAfterwards(BooleanSupplier next) {
    failsAfterwards = next;
  }

  /** Flips a bit of a chunk. */
  void rot(Hash chunk) {
    rotten.add(chunk);
  }

  Set<Hash> rotten() {
    return rotten;
  }

  /** Stores a state as if it had been submitted here. */
  StateHead hold(byte[] state) {
    States.Cut cut = States.cut(state);
    long begun = begin();
    for (int i = 0; i < cut.chunks().size(); i += 64) {
      append(begun, cut.chunks().subList(i, Math.min(i + 64, cut.chunks().size())));
    }
    finish(begun, cut.head());
    return cut.head();
  }

  /** Returns a state's bytes, or empty if a chunk is missing or corrupt. */
  Optional<byte[]> read(StateHead head) {
    return States.read(this, head);
  }

  /** Returns the number of newly stored chunks. */
  int stored() {
    return stored.values().stream().mapToInt(Integer::intValue).sum();
  }

  private void may() {
    if (fails.getAsBoolean()) {
      throw new StoreException("the store fails", null);
    }
  }

  private void done() {
    if (failsAfterwards.getAsBoolean()) {
      throw new InDoubtException("the store did it and does not say so", null);
    }
  }

  @Override
  public long begin() {
    return store.begin();
  }

  @Override
  public long append(long begun, List<Chunk> next) {
    return store.append(begun, next);
  }

  @Override
  public void finish(long begun, StateHead head) {
    store.finish(begun, head);
  }

  @Override
  public void abandon(long begun) {
    store.abandon(begun);
  }

  @Override
  public void list(Manifest manifest) {
    may();
    Violation.unless(
        MerkleTree.root(manifest.chunks()).equals(manifest.head().root()),
        "stores a wrong list: %s",
        manifest);
    store.list(manifest);
    done();
  }

  @Override
  public Optional<StateHead> state(Hash root) {
    may();
    return store.state(root);
  }

  @Override
  public List<Hash> chunks(Hash root, int from, int max) {
    may();
    return store.chunks(root, from, max);
  }

  @Override
  public List<Hash> missing(Hash root, int max) {
    may();
    return store.missing(root, max);
  }

  @Override
  public int put(List<Chunk> chunks) {
    may();
    Violation.unless(chunks.size() <= 64, "stores %d chunks at once", chunks.size());
    chunks.forEach(
        chunk ->
            Violation.unless(
                MerkleTree.leafHash(chunk.bytes()).equals(chunk.name()),
                "stores a wrong chunk %s",
                chunk));
    chunks.stream()
        .filter(chunk -> store.chunk(chunk.name()).isEmpty())
        .forEach(chunk -> stored.merge(chunk.name(), 1, Integer::sum));
    int put = store.put(chunks);
    done();
    return put;
  }

  @Override
  public Optional<byte[]> chunk(Hash name) {
    may();
    Optional<byte[]> bytes = store.chunk(name);
    if (rotten.contains(name) && bytes.isPresent()) {
      byte[] flipped = bytes.get().clone();
      flipped[flipped.length / 2] ^= 1;
      return Optional.of(flipped);
    }
    return bytes;
  }

  @Override
  public void forget(Hash name) {
    may();
    store.forget(name);
    rotten.remove(name);
  }

  @Override
  public void unlist(Hash root) {
    may();
    store.unlist(root);
  }

  @Override
  public boolean sweep(Set<Hash> keep, int max) {
    may();
    return store.sweep(keep, max);
  }
}
