package io.parley.node.state;

import io.parley.checkpoint.CheckpointPolicy;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.PreconditionFailedException;
import io.parley.node.writer.Write;
import io.parley.replica.DamagedException;
import io.parley.replica.RegisterCell;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Reads and writes registers, which are named values whose last write wins. Thread-safe. */
public final class RegisterService {
  private final Store store;
  private final StorageLimits limits;
  private final LongSupplier time;
  private volatile BiConsumer<String, Boolean> guard = (name, deletion) -> {};

  /** Values expire by {@code time}, the node's time in microseconds. */
  public RegisterService(Store store, StorageLimits limits, LongSupplier time) {
    this.store = store;
    this.limits = limits;
    this.time = time;
  }

  /**
   * The winning write at this node, which may be a deletion; empty if there is none. An expired
   * value reads as its tombstone, even before that is written.
   */
  public Optional<RegisterCell> read(String name) {
    return asOf(time.getAsLong(), store.only(RegisterCell.KIND, name));
  }

  /** What {@link #read} makes of a stored cell. */
  public Optional<RegisterCell> shown(Optional<RegisterCell> stored) {
    // Most values never expire, and their reads need no clock.
    return stored.isPresent() && stored.get().expires() > 0
        ? asOf(time.getAsLong(), stored)
        : stored;
  }

  private static Optional<RegisterCell> asOf(long now, Optional<RegisterCell> stored) {
    return stored.map(cell -> cell.isExpired(now) ? cell.expiry(cell.stamp()) : cell);
  }

  /**
   * Writes a value; fails with {@link PreconditionFailedException} if this node's replica does not
   * meet the precondition, with {@link MergeConflictException} for the register that Parley keeps
   * itself, and with {@link LimitReachedException} if a new or longer value would exceed a limit.
   */
  public Write<RegisterCell> putting(
      String name, String mediaType, byte[] value, Precondition precondition) {
    return putting(name, mediaType, value, precondition, Expiry.NEVER);
  }

  /** Writes a value that expires, which all peers must support. */
  public Write<RegisterCell> putting(
      String name, String mediaType, byte[] value, Precondition precondition, Expiry expiry) {
    Write<Put> put = replacing(name, mediaType, value, precondition, expiry);
    return new Write<>(batch -> put.operation().stage(batch).cell(), put.bytes());
  }

  /**
   * A written value.
   *
   * @param droppedExpiry when the replaced value would have expired, if the new one never does;
   *     otherwise 0
   */
  public record Put(RegisterCell cell, long droppedExpiry) {}

  /** As {@link #putting}, and also tells of an expiry that the write drops. */
  public Write<Put> replacing(
      String name, String mediaType, byte[] value, Precondition precondition, Expiry expiry) {
    refuseReserved(name);
    guard.accept(name, false);
    return new Write<>(
        batch -> {
          Optional<RegisterCell> present = present(batch, name, precondition);
          Optional<RegisterCell> shown = asOf(batch.now(), present);
          precondition.check(name, shown);
          limits.requireForRegister(batch, present, value.length);
          long expires = expiry.time(batch.now());
          boolean drops = expires == 0 && shown.isPresent() && shown.get().live();

          return new Put(
              batch.put(name, mediaType, value, expires), drops ? shown.get().expires() : 0);
        },
        value.length + 400); // The 400 estimates what a queued write holds besides its value.
  }

  /** Lets a check refuse local writes. It gets the name, and whether the write is a deletion. */
  public void guardWith(BiConsumer<String, Boolean> check) {
    guard = check;
  }

  /** Stages a value from another cluster, to which the guard does not apply. */
  public void copy(WriteBatch batch, String name, String mediaType, byte[] value, long expires) {
    limits.requireForRegister(batch, present(batch, name, Precondition.NONE), value.length);
    batch.put(name, mediaType, value, expires);
  }

  /** Writes a deletion, which wins or loses like any other write. */
  public Write<RegisterCell> deleting(String name, Precondition precondition) {
    refuseReserved(name);
    guard.accept(name, true);
    return new Write<>(
        batch -> {
          Optional<RegisterCell> present = present(batch, name, precondition);
          precondition.check(name, asOf(batch.now(), present));
          limits.requireForDeletion(batch, present);
          return batch.delete(name);
        },
        400);
  }

  /**
   * Reads the stored cell for a write. A damaged cell counts as absent for an unconditional write,
   * which does not build on the present value and so may replace it.
   */
  private static Optional<RegisterCell> present(
      WriteBatch batch, String name, Precondition precondition) {
    try {
      return batch.register(name);
    } catch (DamagedException e) {
      if (precondition.equals(Precondition.NONE)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Refuses the registers that hold the policy of checkpoints. Other names with the same prefix are
   * free.
   */
  private static void refuseReserved(String name) {
    if (!name.startsWith(CheckpointPolicy.REGISTER)) {
      return;
    }
    if (name.equals(CheckpointPolicy.REGISTER)
        || Arrays.stream(CheckpointPolicy.Field.values())
            .anyMatch(f -> name.equals(f.register()) || name.startsWith(f.register() + "/"))) {
      throw new MergeConflictException(
          "register: got \"%s\", which holds the policy of checkpoints, want another name; PATCH /checkpoints/policy changes it"
              .formatted(name));
    }
  }
}
