package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A delta was refused; the state is what it was before. */
public final class RefusedException extends Exception {
  private static final long serialVersionUID = 1;

  /**
   * Two histories of one origin.
   *
   * @param here the log's root here
   * @param there the log's root there at the same version; where no root came with what was
   *     refused, the leaf hash of the cell that does not continue the history here
   */
  public record Mismatch(long version, Hash here, Hash there) {}

  private final transient Origin origin;
  private final Refusal reason;
  private final transient @Nullable Mismatch mismatch;

  /** Creates a refusal. The message should say what was received and what was expected. */
  public RefusedException(Refusal reason, Origin origin, String message) {
    this(reason, origin, message, null);
  }

  /** Also takes the two roots of a fork. */
  public RefusedException(
      Refusal reason, Origin origin, String message, @Nullable Mismatch mismatch) {
    super(message);
    this.reason = reason;
    this.origin = origin;
    this.mismatch = mismatch;
  }

  /** The two roots, if the reason is a fork. */
  public Optional<Mismatch> mismatch() {
    return Optional.ofNullable(mismatch);
  }

  /** Why the delta was refused. */
  public Refusal reason() {
    return reason;
  }

  /** The origin whose delta it was. */
  public Origin origin() {
    return origin;
  }
}
