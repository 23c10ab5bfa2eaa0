package io.parley.node.state;

import io.parley.merkle.Hash;
import io.parley.node.writer.Write;
import io.parley.replica.CellKey;
import io.parley.replica.DamagedException;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One of several writes that commit together, and its outcome. Used once. */
public final class Part<T> {
  private final Write<T> write;
  private final @Nullable CellKey name;
  private @Nullable T result;
  private @Nullable RuntimeException refusal;

  /** Creates a part with no outcome yet. */
  public Part(Write<T> write) {
    this(write, null);
  }

  /**
   * Creates a part whose cells can be loaded in advance.
   *
   * @param name the counter, register or element that the write reads, if any. The names of all
   *     parts are loaded together before the first part is staged, which saves a query for each
   */
  public Part(Write<T> write, @Nullable CellKey name) {
    this.write = write;
    this.name = name;
  }

  public @Nullable CellKey name() {
    return name;
  }

  List<Hash> identities() {
    return write.operation().identities();
  }

  int bytes() {
    return write.bytes();
  }

  /**
   * Stages the write, and records a failure that affects only this part as its refusal. Damage is
   * such a failure. Any other failure of the store, and a batch that refuses all writes, affect all
   * parts and are thrown.
   */
  void stage(WriteBatch batch) {
    try {
      result = write.operation().stage(batch);
    } catch (DamagedException e) {
      refusal = e;
    } catch (StoreException e) {
      throw e;
    } catch (RuntimeException e) {
      if (batch.refusesWritesWith(e)) {
        throw e;
      }
      refusal = e;
    }
  }

  /** Records that the write failed, or that its outcome is unknown. */
  void refuse(RuntimeException why) {
    result = null;
    refusal = why;
  }

  /** Why it was refused; empty if it was written. */
  public Optional<RuntimeException> refusal() {
    return Optional.ofNullable(refusal);
  }

  /** The result of a successful write. */
  public T result() {
    return Objects.requireNonNull(result, "the result of a write that was refused");
  }
}
