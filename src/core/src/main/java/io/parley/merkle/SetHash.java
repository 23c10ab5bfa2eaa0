package io.parley.merkle;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A hash of a multiset of byte strings that is updated element by element, in any order: 1024 lanes
 * of 16 bits, each element expanded to as many and added lane by lane modulo 2^16. Removing an
 * element undoes adding it.
 *
 * <p>Immutable. The hash cannot tell whether an element is in the set. Removing an absent element
 * leaves a wrong hash until that element is added. Occurrences of an element count modulo 2^16.
 * Elements must be encoded so that no two things have the same bytes. Several changes at once go
 * through an {@link Accumulator}.
 *
 * <p>An element e expands to the blocks SHA-256(0x03, SHA-256(0x02, e), i) for the byte i from 0 to
 * 63; lanes are big-endian.
 *
 * <p>That expansion costs more than the rest of a write. So {@link #add} and {@link #remove} only
 * note the change, and the lanes are computed when they are needed. An element that was added and
 * removed meanwhile is never expanded.
 *
 * <p>Source: Lewi, Kim, Maykov and Weis, "Securing Update Propagation with Homomorphic Hashing",
 * IACR ePrint 2019/227 (LtHash with n = 1024, d = 16).
 */
public final class SetHash {

  /**
   * The bytes of an encoded set hash: 1024 lanes of 2, which the paper puts at 200 bits of security
   * or more.
   */
  public static final int SIZE = 2048;

  static final int LANES = SIZE / Short.BYTES;
  private static final SetHash EMPTY = new SetHash(new short[LANES]);

  /**
   * Limits the memory of the noted changes to about 3 MiB, and the time to apply them. A busy
   * origin makes about this many between two digests, which need the lanes anyway.
   */
  private static final int MAX_PENDING = 32_768;

  private static final byte ELEMENT = 0x02;
  private static final int CHANGE_BYTES = 1 + Hash.SIZE;

  /**
   * What a hash holds: either its lanes, or one change to an earlier hash. The changes form a list
   * that leads back to computed lanes.
   */
  private sealed interface Value {}

  @SuppressWarnings("ArrayRecordComponent") // It is neither compared nor shared.
  private record Computed(short[] lanes) implements Value {}

  /**
   * One change to another hash.
   *
   * @param seed SHA-256(0x02, e), which is all that is kept of the element
   * @param times 1 if it is added, -1 if it is removed
   * @param depth at least the number of changes since the last computed hash
   */
  private record Pending(SetHash before, Hash seed, int times, int depth) implements Value {}

  /**
   * Changes once from pending to computed, which frees the earlier hashes. It needs no lock: racing
   * threads compute the same lanes, and a record's final fields make it safe to publish.
   */
  private Value value;

  /** Computed lazily. Racing threads compute the same value. */
  private @Nullable Hash digest;

  private SetHash(short[] lanes) {
    this.value = new Computed(lanes);
  }

  private SetHash(Pending change) {
    this.value = change;
  }

  /** The hash of the empty set. */
  public static SetHash empty() {
    return EMPTY;
  }

  /** The hash of this set and one more {@code element}. */
  public SetHash add(byte[] element) {
    return with(seed(element), 1);
  }

  /** The hash of this set and one less {@code element}. */
  public SetHash remove(byte[] element) {
    return with(seed(element), -1);
  }

  private static Hash seed(byte[] element) {
    return Hash.sha256(new byte[] {ELEMENT}, element);
  }

  private SetHash with(Hash seed, int times) {
    int depth = value instanceof Pending last ? last.depth() : 0;
    // Computing the lanes ends the list of changes here, so the new one begins another.
    if (depth == MAX_PENDING) {
      lanes();
      depth = 0;
    }
    return new SetHash(new Pending(this, seed, times, depth + 1));
  }

  private short[] lanes() {
    Value at = value;
    if (at instanceof Computed computed) {
      return computed.lanes();
    }
    // Walk back to the last computed lanes, and sum up the changes of each element. Those that
    // cancel out are dropped.
    Map<Hash, Integer> changes = new HashMap<>();
    for (; at instanceof Pending change; at = change.before().value) {
      changes.merge(change.seed(), change.times(), (a, b) -> a + b == 0 ? null : a + b);
    }
    short[] sum = ((Computed) at).lanes().clone();
    Expansions expansions = new Expansions();
    // The order does not affect the sum. The removals go first only for speed: they look for their
    // lanes in the small cache of Expansions, from which the additions would displace them.
    changes.forEach(
        (seed, times) -> {
          if (times < 0) {
            expansions.addAndForget(sum, seed, times);
          }
        });
    changes.forEach(
        (seed, times) -> {
          if (times > 0) {
            expansions.addAndKeep(sum, seed, times);
          }
        });
    value = new Computed(sum);
    return sum;
  }

  /**
   * The changes that have led from an earlier hash to this one, in 33 bytes each. Writing them
   * costs far less than {@link #encode}.
   *
   * @param earlier the very instance from which {@link #add} and {@link #remove} have made this one
   * @return empty if it is another instance, or the changes have been applied
   */
  @SuppressWarnings("ReferenceEquality") // Equality would compute the lanes.
  public Optional<byte[]> encodeChangesSince(SetHash earlier) {
    List<Pending> changes = new ArrayList<>();
    for (SetHash at = this; at != earlier; ) {
      if (!(at.value instanceof Pending change)) {
        return Optional.empty();
      }
      changes.add(change);
      at = change.before();
    }
    ByteBuffer bytes = ByteBuffer.allocate(changes.size() * CHANGE_BYTES);
    changes.forEach(change -> bytes.put((byte) change.times()).put(change.seed().bytes()));
    return Optional.of(bytes.array());
  }

  /**
   * This hash with the changes that {@link #encodeChangesSince} writes.
   *
   * @throws IllegalArgumentException if the bytes are no such changes
   */
  public SetHash withChanges(byte[] changes) {
    SetHash changed = this;
    for (int at = 0; at < changes.length; at += CHANGE_BYTES) {
      if (changes.length - at < CHANGE_BYTES || Math.abs(changes[at]) != 1) {
        throw new IllegalArgumentException("set hash: got no change at byte " + at + ", want one");
      }
      Hash seed = Hash.of(Arrays.copyOfRange(changes, at + 1, at + CHANGE_BYTES));
      changed = changed.with(seed, changes[at]);
    }
    return changed;
  }

  /** The hash of both sets together. */
  public SetHash combine(SetHash other) {
    short[] sum = lanes().clone();
    short[] more = other.lanes();
    for (int i = 0; i < LANES; i++) {
      sum[i] += more[i];
    }
    return new SetHash(sum);
  }

  /** An accumulator that begins with this set. */
  public Accumulator accumulate() {
    return new Accumulator(lanes().clone());
  }

  /** 32 bytes that stand for the set: the SHA-256 of {@link #encode}. */
  public Hash digest() {
    Hash known = digest;
    if (known == null) {
      known = Hash.sha256(encode());
      digest = known;
    }
    return known;
  }

  /** The lanes, 2048 bytes. */
  public byte[] encode() {
    ByteBuffer buffer = ByteBuffer.allocate(SIZE);
    buffer.asShortBuffer().put(lanes());
    return buffer.array();
  }

  /**
   * Reads what {@link #encode} writes.
   *
   * @throws IllegalArgumentException if there are not exactly 2048 bytes
   */
  public static SetHash decode(byte[] bytes) {
    if (bytes.length != SIZE) {
      throw new IllegalArgumentException(
          "set hash: got %d bytes, want %d".formatted(bytes.length, SIZE));
    }
    short[] lanes = new short[LANES];
    ByteBuffer.wrap(bytes).asShortBuffer().get(lanes);
    // Many origins have only entries, and they can share one empty hash.
    return Arrays.equals(lanes, EMPTY.lanes()) ? EMPTY : new SetHash(lanes);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other || (other instanceof SetHash that && Arrays.equals(lanes(), that.lanes()));
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(lanes());
  }

  @Override
  public String toString() {
    return "SetHash[" + digest() + "]";
  }

  /**
   * Several changes to one set hash at the cost of one copy. Not safe for use by several threads.
   */
  public static final class Accumulator {

    private final short[] lanes;
    private final Expansions expansions = new Expansions();

    private Accumulator(short[] lanes) {
      this.lanes = lanes;
    }

    public Accumulator add(byte[] element) {
      expansions.add(lanes, seed(element), 1);
      return this;
    }

    public Accumulator remove(byte[] element) {
      expansions.add(lanes, seed(element), -1);
      return this;
    }

    /** The hash of the set so far; the accumulator may be used further. */
    public SetHash toSetHash() {
      return new SetHash(lanes.clone());
    }
  }
}
