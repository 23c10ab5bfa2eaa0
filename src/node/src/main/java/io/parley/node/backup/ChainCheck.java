package io.parley.node.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds damage in the current {@link Chain} before a restore needs it, by reading it back
 * continuously. One thread may call {@link #step} and {@link #grow}, and any thread the rest.
 *
 * <p>A step does a fixed amount of work however long the chain is, in three ways:
 *
 * <ul>
 *   <li>It compares the size and modification time of some files with those that they had. That
 *       finds a deleted, truncated or overwritten file among a day's increments in three minutes.
 *   <li>It verifies the <b>suspects</b>, which are the new parts and those with a new time.
 *   <li>It continues a <b>pass</b>, which verifies all parts in order. Only that finds the damage
 *       that a failing disk does, so {@link #limit} follows from the time that a pass takes.
 * </ul>
 */
final class ChainCheck {
  /** The time between two steps. */
  static final int STEP_SECONDS = 5;

  private static final int FILES_PER_STEP = 512;
  private static final long BYTES_PER_STEP = 16 << 20;

  /**
   * The least that one read is charged, because opening a file costs about as much as reading this
   * many bytes.
   */
  private static final long LEAST_BYTES = 64 << 10;

  /** Limits how long a step reads, because the same thread has to write the increments. */
  private static final long NANOS_PER_STEP = TimeUnit.SECONDS.toNanos(2);

  /** Passes begin at least this far apart, so that a small backup does not keep its disk busy. */
  private static final long PAUSE_SECONDS = 240;

  /** A part that a restore could not read. */
  static final class BrokenException extends IOException {
    private static final long serialVersionUID = 1;
    final int part;

    BrokenException(int part, IOException cause) {
      super(cause.getMessage(), cause);
      this.part = part;
    }
  }

  /** Verifies parts, and remembers its place in a large one. */
  private final class Cursor {
    private @Nullable PartCheck open;
    private int part;

    /** Reads a piece of a part, and returns whether that was its last. */
    boolean advance(int wanted) throws BrokenException {
      if (open == null || part != wanted) {
        part = wanted;
        open = chain.check(chain.file(part), part, reads);
      }
      try {
        budget -= Math.max(LEAST_BYTES, open.advance());
      } catch (IOException e) {
        open = null;
        throw new BrokenException(part, e);
      }
      boolean done = open.time().isPresent();
      open = done ? null : open;
      return done;
    }
  }

  final Chain chain;
  private final LongSupplier seconds;
  private final FileReads reads;
  private final BitSet suspects = new BitSet();
  private final Cursor ofPass = new Cursor();
  private final Cursor ofSuspects = new Cursor();

  /** Each part's size when it was added, by the part's number. */
  private long[] sizes = new long[16];

  /** Each part's last known modification time, in milliseconds. */
  private long[] modified = new long[16];

  /** The number of known parts, which is how much of the two arrays is in use. */
  private int parts;

  /** The part whose size and time are compared next. It wraps around. */
  private int nextCompared;

  /** The bytes that the current step may still read, first for the pass and then for suspects. */
  private long budget;

  /** The {@link System#nanoTime} at which the current step stops reading. */
  private long deadline;

  /** The part that the pass verifies next. The pass is finished when it equals {@link #passEnd}. */
  private int passNext;

  /** The number of parts when the pass began. Later parts are verified as suspects. */
  private int passEnd;

  private long passBegan;

  /**
   * When the last finished pass began, by {@link #seconds}. Damage from before then would have been
   * found. Until the first pass finishes, it is when this check was created.
   */
  private volatile long verified;

  /** The bytes of a pass, with small files rounded up. */
  private volatile long weight;

  /**
   * Begins with a pass over the parts up to {@code last}.
   *
   * @param seconds counts the node's ticks, which a wrong clock does not disturb
   */
  ChainCheck(Chain chain, long last, LongSupplier seconds) throws BrokenException {
    this.chain = chain;
    this.seconds = seconds;
    this.reads = FileReads.uncached(chain.file(0));
    grow(last);
    // All parts count as new now, but the first pass reads them anyway.
    suspects.clear();
    beginPass();
    verified = passBegan;
  }

  /** Takes note of the parts that were added, up to {@code last}. */
  void grow(long last) throws BrokenException {
    for (; parts <= last; parts++) {
      if (parts == sizes.length) {
        sizes = Arrays.copyOf(sizes, 2 * parts);
        modified = Arrays.copyOf(modified, 2 * parts);
      }
      BasicFileAttributes file = attributes(parts);
      sizes[parts] = file.size();
      modified[parts] = file.lastModifiedTime().toMillis();
      weight = weight + file.size() + LEAST_BYTES;
      suspects.set(parts);
    }
  }

  /** The number of the last part that it knows of. */
  long last() {
    return parts - 1L;
  }

  /**
   * Compares only the first and the last file. That is cheap enough for every increment, and
   * notices a swapped disk.
   */
  void compareEnds() throws BrokenException {
    compare(0);
    compare(parts - 1);
  }

  void step() throws BrokenException {
    for (int left = Math.min(parts, FILES_PER_STEP); left > 0; left--) {
      compare(nextCompared);
      nextCompared = (nextCompared + 1) % parts;
    }
    if (passNext == passEnd && seconds.getAsLong() - passBegan >= PAUSE_SECONDS) {
      beginPass();
    }
    deadline = System.nanoTime() + NANOS_PER_STEP;
    for (budget = BYTES_PER_STEP; passNext < passEnd && mayRead(); ) {
      passNext += ofPass.advance(passNext) ? 1 : 0;
    }
    if (passNext == passEnd) {
      verified = passBegan;
    }
    for (budget = BYTES_PER_STEP; !suspects.isEmpty() && mayRead(); ) {
      int part = suspects.nextSetBit(0);
      suspects.set(part, !ofSuspects.advance(part));
    }
  }

  /**
   * Whether the step may read another piece. The first read from a fresh budget is allowed even
   * after the deadline, so that both the pass and the suspects advance on a slow disk.
   */
  private boolean mayRead() {
    return budget == BYTES_PER_STEP || (budget > 0 && System.nanoTime() - deadline < 0);
  }

  private void beginPass() {
    passNext = 0;
    passEnd = parts;
    passBegan = seconds.getAsLong();
  }

  private void compare(int part) throws BrokenException {
    BasicFileAttributes file = attributes(part);
    if (file.size() != sizes[part]) {
      throw new BrokenException(part, PartCheck.damaged(chain.file(part)));
    }
    // A copy or a new mount changes the time too, so only the content decides.
    if (file.lastModifiedTime().toMillis() != modified[part]) {
      modified[part] = file.lastModifiedTime().toMillis();
      suspects.set(part);
    }
  }

  private BasicFileAttributes attributes(int part) throws BrokenException {
    try {
      return Files.readAttributes(chain.file(part), BasicFileAttributes.class);
    } catch (IOException e) {
      throw new BrokenException(part, PartCheck.unreadable(chain.file(part), e));
    }
  }

  /** The time within which any damage is found, or else the check is {@linkplain #isLate late}. */
  Duration limit() {
    // This is how many seconds a pass takes if each step uses its whole budget.
    long pass = STEP_SECONDS * (weight / BYTES_PER_STEP + 1);
    // Damage just behind the reader is missed until the next pass has begun (the first term) and
    // has reached it (the second). The 55 seconds are slack. They round the limit for a small
    // backup up to the five minutes that the guide to backups promises: 240 + 5 + 55.
    return Duration.ofSeconds(Math.max(PAUSE_SECONDS, pass) + pass + 55);
  }

  boolean isLate() {
    return seconds.getAsLong() - verified > limit().toSeconds();
  }
}
