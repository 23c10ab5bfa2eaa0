package io.parley.checkpoint;

import io.parley.checkpoint.TransferMessage.ChunkAnswer;
import io.parley.checkpoint.TransferMessage.ChunkRequest;
import io.parley.checkpoint.TransferMessage.ListAnswer;
import io.parley.checkpoint.TransferMessage.ListRequest;
import io.parley.merkle.Hash;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Handles the requests in a {@link Transfer}: it sends peers the chunks, and the lists of a state's
 * chunks, that this node has. It verifies each before sending, and has damaged ones fetched again.
 * Each peer has a budget for each tick.
 */
final class ChunkResponder {
  /**
   * The most answers to one peer between two ticks. Covers a peer's requests per tick, with a
   * margin for uneven ticks.
   */
  static final int MAX_ANSWERS = 4 * Transfer.MAX_REQUESTS;

  /** The same for the bytes in them. */
  static final long MAX_BYTES = 4 * Transfer.MAX_BYTES;

  private final ChunkStore store;
  private final TransferTransport transport;
  private final TransferCounters counters;
  private final Consumer<Hash> heal;
  private final Map<String, Integer> answered = new HashMap<>();
  private final Map<String, Long> sentBytes = new HashMap<>();

  /**
   * @param heal called with each requested chunk or list that was damaged, after the store has
   *     dropped it
   */
  ChunkResponder(
      ChunkStore store,
      TransferTransport transport,
      TransferCounters counters,
      Consumer<Hash> heal) {
    this.store = store;
    this.transport = transport;
    this.counters = counters;
    this.heal = heal;
  }

  void tick() {
    answered.clear();
    sentBytes.clear();
  }

  void answer(String peer, ListRequest request) {
    if (mayAnswer(peer)) {
      ListAnswer answer = list(request).orElseGet(() -> ListAnswer.unknown(request));
      counters.bytesSent += (long) answer.chunks().size() * Hash.SIZE + answer.last().length;
      counters.chunksSent += answer.last().length > 0 ? 1 : 0;
      send(peer, answer);
    }
  }

  void answer(String peer, ChunkRequest request) {
    if (mayAnswer(peer)) {
      List<byte[]> chunks = new ArrayList<>();
      List<Hash> absent = new ArrayList<>();
      for (Hash name : request.names()) {
        intact(name).ifPresentOrElse(chunks::add, () -> absent.add(name));
      }
      counters.bytesSent += chunks.stream().mapToLong(chunk -> chunk.length).sum();
      counters.chunksSent += chunks.size();
      send(peer, new ChunkAnswer(request.request(), chunks, absent));
    }
  }

  private boolean mayAnswer(String peer) {
    boolean may =
        answered.merge(peer, 1, Integer::sum) <= MAX_ANSWERS
            && sentBytes.getOrDefault(peer, 0L) < MAX_BYTES;
    if (!may) {
      counters.refused(TransferRefusal.TOO_MANY_REQUESTS);
    }
    return may;
  }

  private void send(String peer, TransferMessage answer) {
    counters.answersSent++;
    sentBytes.put(peer, sentBytes.getOrDefault(peer, 0L) + answer.weight());
    transport.send(peer, answer);
  }

  private Optional<ListAnswer> list(ListRequest request) {
    Hash root = request.root();
    Optional<StateHead> head = store.state(root);
    if (head.isEmpty()) {
      return Optional.empty();
    }
    Optional<Manifest> manifest =
        Manifest.of(head.get(), store.chunks(root, 0, StateHead.MAX_CHUNKS));
    if (manifest.isEmpty()) {
      if (store.state(root).isEmpty()) {
        // Removed since the first look, and not damaged.
        return Optional.empty();
      }
      counters.damaged++;
      store.unlist(root);
      heal.accept(root);
      return Optional.empty();
    }
    Optional<byte[]> last =
        request.withLast() ? intact(manifest.get().last()) : Optional.of(new byte[0]);
    return last.map(
        bytes ->
            new ListAnswer(
                request.request(), root, head.get().size(), manifest.get().chunks(), bytes));
  }

  private Optional<byte[]> intact(Hash name) {
    Optional<byte[]> bytes = store.chunk(name);
    if (bytes.isPresent() && !isIntact(name, bytes.get())) {
      counters.damaged++;
      store.forget(name);
      heal.accept(name);
      return Optional.empty();
    }
    return bytes;
  }

  /**
   * Whether the bytes match the name. A damaged disk may return no bytes, or more than a chunk
   * holds.
   */
  static boolean isIntact(Hash name, byte[] bytes) {
    return bytes.length >= 1 && bytes.length <= Chunk.SIZE && new Chunk(name, bytes).intact();
  }
}
