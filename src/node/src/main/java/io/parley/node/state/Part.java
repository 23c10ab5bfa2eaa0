package io.parley.node.state;

import io.parley.merkle.Hash;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.replica.CellKey;
import io.parley.replica.DamagedException;
import io.parley.replica.StoreException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import io.parley.replica.internal.lane.Copy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One of several writes that commit together, and its outcome. Used once. */
public final class Part<T> {
  private final Write<T> write;
  private final @Nullable CellKey name;
  private final Repetition<T> repetition;

  /** The parts of an atomic group; null in a single write. */
  private final @Nullable List<Part<?>> members;

  private int cells;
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
    this(write, name, Repetition.refused("this write has no result at another node"), null);
  }

  private Part(
      Write<T> write,
      @Nullable CellKey name,
      Repetition<T> repetition,
      @Nullable List<Part<?>> members) {
    this.write = write;
    this.name = name;
    this.repetition = repetition;
    this.members = members;
  }

  /** Creates the part for a write of these parts, all or none. */
  public static Part<List<Part<?>>> group(Write<List<Part<?>>> write, List<Part<?>> members) {
    return new Part<>(write, null, new Repetition<>(Change.ONCE, (_, _) -> members), members);
  }

  /** This part for a request that has failed over. */
  public Part<T> repeated(Repetition<T> how) {
    return new Part<>(write, name, how, null);
  }

  /** The members of a group, or else this part alone. */
  List<Part<?>> lines() {
    return members == null ? List.of(this) : members;
  }

  Change change() {
    return repetition.change();
  }

  /** How many cells it has staged. */
  int cells() {
    return cells;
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
    long before = batch.version(batch.current());
    run(batch, write.operation());
    cells = (int) (batch.version(batch.current()) - before);
  }

  /** As {@link #stage}, but takes the result from an earlier attempt's copies of its lines. */
  void recall(WriteBatch batch, List<Copy> copies) {
    for (int i = 0; members != null && i < members.size(); i++) {
      Part<?> member = members.get(i);
      member.recall(batch, List.of(copies.get(i)));
      if (member.refusal != null) {
        refusal = member.refusal;
        return;
      }
    }
    run(batch, same -> repetition.recall().apply(same, copies.getFirst()));
  }

  private void run(WriteBatch batch, Operation<T> operation) {
    try {
      result = operation.stage(batch);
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
