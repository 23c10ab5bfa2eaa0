package io.parley.checkpoint;

import io.parley.checkpoint.TransferMessage.ChunkAnswer;
import io.parley.checkpoint.TransferMessage.ListAnswer;
import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Handles the responses in a {@link Transfer}. It verifies each list of chunks against the state's
 * root, and each chunk against its name, which is its hash. What is right is stored, and a peer
 * that sent wrong data is avoided for a while.
 */
final class ChunkReceiver {
  /** How many damaged chunks are tracked by name. Any others are still healed. */
  private static final int MAX_DAMAGED = 4096;

  private final ChunkStore store;
  private final TransferCounters counters;
  private final Consumer<Fetch> recheck;
  private final Set<Hash> damaged = new HashSet<>();

  /**
   * @param recheck called for a state of one chunk, which arrives with the list and may be complete
   *     now
   */
  ChunkReceiver(ChunkStore store, TransferCounters counters, Consumer<Fetch> recheck) {
    this.store = store;
    this.counters = counters;
    this.recheck = recheck;
  }

  /** Counts this chunk as healed when it arrives. */
  void damaged(Hash name) {
    if (damaged.size() < MAX_DAMAGED) {
      damaged.add(name);
    }
  }

  void forgetDamaged() {
    damaged.clear();
  }

  /** Takes a list for the open fetch that asked for it. */
  void take(String from, ListAnswer answer, List<Fetch> open, long tick) {
    for (Fetch fetch : open) {
      if (fetch.head().root().equals(answer.root())
          && fetch.answered(answer.request(), from, true, tick) != null) {
        // A size of 0 is how a peer says that it does not have the state.
        if (answer.size() == 0) {
          counters.retries++;
          fetch.lacks(from, tick, true);
        } else {
          takeList(fetch, from, answer, tick);
        }
        return;
      }
    }
    counters.refused(TransferRefusal.UNASKED);
  }

  private void takeList(Fetch fetch, String from, ListAnswer answer, long tick) {
    StateHead head = fetch.head();
    Optional<Manifest> manifest = Manifest.of(head, answer.chunks());
    if (answer.size() != head.size() || manifest.isEmpty()) {
      reject(fetch, from, TransferRefusal.WRONG_LIST, tick);
      return;
    }
    // The list matches the root, but only the length of the last chunk proves the state's size.
    // That chunk is either in the answer or, if it was not requested, perhaps in the store.
    Hash name = manifest.get().last();
    byte[] last = answer.last();
    if (last.length == 0) {
      if (fetch.withLast()) {
        reject(fetch, from, TransferRefusal.WRONG_LIST, tick);
        return;
      }
      last = store.chunk(name).orElse(last);
    }
    boolean valid =
        last.length == head.chunkBytes(head.chunks() - 1) && ChunkResponder.isIntact(name, last);
    if (valid) {
      List<Chunk> sent = answer.last().length > 0 ? List.of(new Chunk(name, last)) : List.of();
      store.store(manifest.get(), sent);
      fetch.found(true);
      counters.bytesReceived += (long) answer.chunks().size() * Hash.SIZE;
      received(sent);
      if (head.chunks() == 1) {
        recheck.accept(fetch);
      }
    } else if (fetch.withLast()) {
      reject(fetch, from, TransferRefusal.WRONG_LIST, tick);
    } else {
      // The peer is not at fault: the store has no fitting last chunk, so ask again with it.
      fetch.needsLast();
    }
  }

  /** Takes chunks for the open fetch that asked for them. */
  void take(String from, ChunkAnswer answer, List<Fetch> open, long tick) {
    for (Fetch fetch : open) {
      Fetch.Request request = fetch.answered(answer.request(), from, false, tick);
      if (request != null) {
        takeChunks(fetch, request, answer, tick);
        return;
      }
    }
    counters.refused(TransferRefusal.UNASKED);
  }

  private void takeChunks(Fetch fetch, Fetch.Request request, ChunkAnswer answer, long tick) {
    List<Hash> names = new ArrayList<>(request.names());
    names.removeAll(answer.absent());
    // Chunks come without their names, in the order of the request. So each requested name must be
    // either sent or reported absent, and no other name may be reported.
    boolean valid =
        names.size() == answer.chunks().size()
            && names.size() + answer.absent().size() == request.names().size();
    List<Chunk> chunks = new ArrayList<>();
    for (int i = 0; valid && i < names.size(); i++) {
      Chunk chunk = new Chunk(names.get(i), answer.chunks().get(i));
      valid = chunk.intact() && hasItsLength(fetch.head(), chunk);
      chunks.add(chunk);
    }
    if (!valid) {
      reject(fetch, request.peer(), TransferRefusal.WRONG_CHUNK, tick);
      return;
    }
    if (!answer.absent().isEmpty()) {
      counters.retries++;
      fetch.lacks(request.peer(), tick, chunks.isEmpty());
    }
    put(chunks);
  }

  /** Every chunk of a state except the last must have the full size. */
  private boolean hasItsLength(StateHead head, Chunk chunk) {
    return chunk.bytes().length == Chunk.SIZE
        || store.chunks(head.root(), head.chunks() - 1, 1).contains(chunk.name());
  }

  private void put(List<Chunk> chunks) {
    if (!chunks.isEmpty()) {
      store.put(chunks);
      received(chunks);
    }
  }

  private void received(List<Chunk> chunks) {
    for (Chunk chunk : chunks) {
      counters.chunksReceived++;
      counters.bytesReceived += chunk.bytes().length;
      counters.healed += damaged.remove(chunk.name()) ? 1 : 0;
    }
  }

  private void reject(Fetch fetch, String peer, TransferRefusal how, long tick) {
    counters.refused(how);
    counters.retries++;
    fetch.lied(peer, tick);
  }
}
