package io.parley.local;

import io.parley.checkpoint.Chunk;
import io.parley.checkpoint.ChunkStore;
import io.parley.checkpoint.Manifest;
import io.parley.checkpoint.StateHead;
import io.parley.merkle.Hash;
import io.parley.replica.StoreException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * An in-memory chunk store that behaves like a database. It stores each chunk once, orders states
 * by number, and applies changes atomically.
 *
 * <p>Tests make reads fail with {@link #failReads}. They make changes fail by throwing from {@link
 * #beforeCommit} or {@link #afterCommit}. An exception after the commit is the ambiguous case: the
 * change happened, but the caller cannot know.
 */
public final class MemoryChunkStore implements ChunkStore {
  /** The most chunks that one call may pass. */
  private static final int MAX = 64;

  /** A state. It has no root while it is being written or removed. */
  private static final class State {
    private Optional<StateHead> head = Optional.empty();

    /** The names of its chunks, in order. The chunks themselves may not have arrived yet. */
    private final List<Hash> places = new ArrayList<>();

    boolean known(Hash root) {
      return head.filter(h -> h.root().equals(root)).isPresent();
    }
  }

  /**
   * How much of an unfinished state was appended by calls that returned normally. A call that
   * failed after its commit has stored more, which {@link #trim} removes before a retry.
   */
  private static final class Confirmed {
    private int chunks;
    private long bytes;
  }

  private final Map<Hash, byte[]> chunks = new HashMap<>();
  private final NavigableMap<Long, State> states = new TreeMap<>();

  /** The states that this process is writing, by their numbers. */
  private final Map<Long, Confirmed> begun = new HashMap<>();

  private Runnable beforeCommit = () -> {};
  private Runnable afterCommit = () -> {};
  private boolean failReads;

  /** The last number that was given to a state. */
  private long last;

  private long bytesEverStored;

  /**
   * Runs the action before each commit. If it throws, the caller gets the exception and nothing
   * changes.
   */
  public synchronized void beforeCommit(Runnable action) {
    beforeCommit = action;
  }

  /**
   * Runs the action after each commit. If it throws, the caller gets the exception but the change
   * stays.
   */
  public synchronized void afterCommit(Runnable action) {
    afterCommit = action;
  }

  /** Whether every read fails. */
  public synchronized void failReads(boolean fail) {
    failReads = fail;
  }

  /** Flips the first bit of a chunk that is here. */
  public synchronized void damage(Hash name) {
    byte[] damaged = Objects.requireNonNull(chunks.get(name), "chunk").clone();
    damaged[0] ^= (byte) 0x80;
    chunks.put(name, damaged);
  }

  /** Swaps two positions in a state's chunk list. */
  public synchronized void swap(Hash root, int one, int other) {
    Collections.swap(find(root).orElseThrow().places, one, other);
  }

  /** Forgets what only the process knows: which states it was writing. */
  public synchronized void restart() {
    begun.clear();
  }

  /** The bytes of all chunks that are here. */
  public synchronized long bytes() {
    return chunks.values().stream().mapToLong(bytes -> bytes.length).sum();
  }

  /** The bytes of all chunks that were ever stored. */
  public synchronized long bytesEverStored() {
    return bytesEverStored;
  }

  /** The names of all chunks that are here. */
  public synchronized Set<Hash> names() {
    return Set.copyOf(chunks.keySet());
  }

  @Override
  public synchronized long begin() {
    long number = ++last;
    change(
        () -> {
          states.put(number, new State());
          return 0;
        });
    begun.put(number, new Confirmed());
    return number;
  }

  @Override
  public synchronized long append(long number, List<Chunk> next) {
    requireFew(next);
    Confirmed confirmed = confirmed(number);
    long bytes = confirmed.bytes;
    for (Chunk chunk : next) {
      require(bytes % Chunk.SIZE == 0, "a chunk after a short one");
      bytes += chunk.bytes().length;
    }
    require(bytes <= StateHead.MAX_SIZE, "a state that is too large");
    long stored =
        change(
            () -> {
              long anew = 0;
              trim(number);
              for (Chunk chunk : next) {
                // Comparing the bytes also replaces a chunk that is here but damaged.
                if (!Arrays.equals(chunk.bytes(), chunks.get(chunk.name()))) {
                  anew += store(chunk);
                }
                numbered(number).places.add(chunk.name());
              }
              return anew;
            });
    confirmed.chunks += next.size();
    confirmed.bytes = bytes;
    return stored;
  }

  private long store(Chunk chunk) {
    chunks.put(chunk.name(), chunk.bytes().clone());
    bytesEverStored += chunk.bytes().length;
    return chunk.bytes().length;
  }

  /** Drops the chunks after the confirmed part. A failed append wrote them. */
  private void trim(long number) {
    List<Hash> places = numbered(number).places;
    remove(places.subList(confirmed(number).chunks, places.size()));
  }

  /** Removes these references and any chunks left unreferenced. */
  private void remove(List<Hash> places) {
    Set<Hash> names = new HashSet<>(places);
    places.clear();
    states.values().forEach(state -> state.places.forEach(names::remove));
    chunks.keySet().removeAll(names);
  }

  @Override
  public synchronized void finish(long number, StateHead head) {
    require(confirmed(number).bytes == head.size(), "a head of another size");
    change(
        () -> {
          trim(number);
          // If an equal state is here already, this one gets no root, and a sweep removes it.
          if (find(head.root()).isEmpty()) {
            numbered(number).head = Optional.of(head);
          }
          return 0;
        });
    begun.remove(number);
  }

  @Override
  public synchronized void abandon(long number) {
    begun.remove(number);
  }

  @Override
  public synchronized void list(Manifest manifest) {
    StateHead head = manifest.head();
    long number = ++last;
    change(
        () -> {
          if (find(head.root()).isEmpty()) {
            State state = new State();
            state.head = Optional.of(head);
            state.places.addAll(manifest.chunks());
            states.put(number, state);
          }
          return 0;
        });
  }

  @Override
  public synchronized Optional<StateHead> state(Hash root) {
    read();
    return find(root).flatMap(state -> state.head);
  }

  @Override
  public synchronized List<Hash> chunks(Hash root, int from, int max) {
    read();
    return find(root).stream()
        .flatMap(state -> state.places.stream())
        .skip(from)
        .limit(max)
        .toList();
  }

  @Override
  public synchronized void unlist(Hash root) {
    change(
        () -> {
          find(root).ifPresent(state -> state.head = Optional.empty());
          return 0;
        });
  }

  @Override
  public synchronized List<Hash> missing(Hash root, int max) {
    read();
    return lacking(find(root)).stream().limit(max).toList();
  }

  private Set<Hash> lacking(Optional<State> state) {
    Set<Hash> lacking = new LinkedHashSet<>();
    state.ifPresent(s -> lacking.addAll(s.places));
    lacking.removeAll(chunks.keySet());
    return lacking;
  }

  @Override
  public synchronized int put(List<Chunk> some) {
    requireFew(some);
    return change(
        () -> {
          Set<Hash> wanted = new HashSet<>();
          states.values().stream()
              .filter(state -> state.head.isPresent())
              .forEach(state -> wanted.addAll(lacking(Optional.of(state))));
          int stored = 0;
          for (Chunk chunk : some) {
            if (wanted.remove(chunk.name())) {
              store(chunk);
              stored++;
            }
          }
          return stored;
        });
  }

  @Override
  public synchronized Optional<byte[]> chunk(Hash name) {
    read();
    return Optional.ofNullable(chunks.get(name)).map(byte[]::clone);
  }

  @Override
  public synchronized void forget(Hash name) {
    change(() -> chunks.remove(name));
  }

  @Override
  public synchronized boolean sweep(Set<Hash> keep, int max) {
    require(max >= 1, "less than 1");
    return change(
        () -> {
          int left = max;
          for (long number : List.copyOf(states.keySet())) {
            State state = numbered(number);
            boolean needed =
                begun.containsKey(number)
                    || state.head.filter(head -> keep.contains(head.root())).isPresent();
            if (!needed && left > 0) {
              state.head = Optional.empty();
              int count = Math.min(left, state.places.size());
              remove(state.places.subList(0, count));
              // A state that uses up the limit stays without a root, and the next sweep continues
              // with it. Even an empty state counts as one, so that the work is bounded.
              if (count < left) {
                states.remove(number);
              }
              left -= Math.max(1, count);
            }
          }
          return left == 0;
        });
  }

  private Optional<State> find(Hash root) {
    return states.values().stream().filter(state -> state.known(root)).findFirst();
  }

  private State numbered(long number) {
    return Objects.requireNonNull(states.get(number));
  }

  private Confirmed confirmed(long number) {
    Confirmed confirmed = begun.get(number);
    require(confirmed != null, "state " + number + ", which is not being written");
    return Objects.requireNonNull(confirmed);
  }

  private static void requireFew(List<Chunk> some) {
    require(some.size() <= MAX, some.size() + " chunks");
  }

  private static void require(boolean holds, String got) {
    if (!holds) {
      throw new IllegalArgumentException("got " + got);
    }
  }

  private <T> T change(Supplier<T> change) {
    beforeCommit.run();
    T result = change.get();
    afterCommit.run();
    return result;
  }

  private void read() {
    if (failReads) {
      throw new StoreException("the store cannot be read", null);
    }
  }
}
