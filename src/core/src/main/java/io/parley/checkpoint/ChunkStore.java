package io.parley.checkpoint;

import io.parley.merkle.Hash;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Port: where the bytes of states are kept: each chunk once, under its name, and for each state the
 * list of its chunks' names. A state whose list is here may still lack chunks, while they are
 * fetched.
 *
 * <p>Thread-safe. Every method that changes something is one durable transaction: when it returns,
 * a kill of the process loses none of it, and when it throws, nothing was changed. Every method
 * throws {@link io.parley.replica.StoreException} when the store is unavailable. Bytes come back as
 * they are on the disk, so the caller must check them.
 */
public interface ChunkStore {

  /** Begins a state whose chunks are about to come in order; returns its number. */
  long begin();

  /**
   * Adds the next chunks to a state that was begun.
   *
   * @param next at most 64; those that are here already are not stored again
   * @return how many new bytes were stored
   */
  long append(long begun, List<Chunk> next);

  /**
   * Finishes a begun state, which its head identifies from now on. If the state is already known,
   * the new copy is dropped, but it supplies any missing or damaged chunks.
   */
  void finish(long begun, StateHead head);

  /** Abandons a begun state. {@link #sweep} removes the chunks that no other state needs. */
  void abandon(long begun);

  /** Makes a state known by the list of its chunks; does nothing if it is known already. */
  void list(Manifest manifest);

  /**
   * Lists a state and stores at most 64 of its chunks, replacing damaged copies. It may take
   * several transactions; a database should use one, because commits are most of a small state's
   * cost.
   */
  default void store(Manifest manifest, List<Chunk> chunks) {
    list(manifest);
    for (Chunk chunk : chunks) {
      if (!Arrays.equals(chunk.bytes(), chunk(chunk.name()).orElse(chunk.bytes()))) {
        forget(chunk.name());
      }
    }
    put(chunks);
  }

  /** Size and number of chunks of a known state. */
  Optional<StateHead> state(Hash root);

  /**
   * The names of a known state's chunks, in their order; empty if it is not known.
   *
   * @param from the index of the first, inclusive
   * @param max the maximum number of names
   */
  List<Hash> chunks(Hash root, int from, int max);

  /** As {@link #chunks}, only those whose bytes are not here; each once. */
  List<Hash> missing(Hash root, int max);

  /**
   * Stores chunks that some state lacks; others are skipped. The caller has checked their names.
   *
   * @param chunks at most 64
   * @return how many were stored
   */
  int put(List<Chunk> chunks);

  /** A chunk's bytes, unchecked; empty if they are not here. */
  Optional<byte[]> chunk(Hash name);

  /** Forgets the bytes of a chunk, because they are damaged: it is missing from now on. */
  void forget(Hash name);

  /**
   * Forgets the list of a state, because it is damaged: the state is not known from now on. Chunks
   * that nothing else needs are removed by {@link #sweep}.
   */
  void unlist(Hash root);

  /**
   * Removes some unneeded data: states that are neither in {@code keep} nor being written by this
   * process, and chunks that are in no state.
   *
   * @param keep roots of states that are needed
   * @param max touches at most this many chunks, to bound the transaction
   * @return whether there may be more to remove
   */
  boolean sweep(Set<Hash> keep, int max);
}
