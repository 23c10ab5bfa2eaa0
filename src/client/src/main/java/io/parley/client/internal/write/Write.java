package io.parley.client.internal.write;

import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.Operation;
import java.util.List;

/**
 * What one call writes. It is immutable, whereas its {@link Line} tracks the attempts to send it.
 *
 * @param atomic whether it is an atomic batch; if not, it has one operation
 */
public record Write(List<Operation> operations, boolean atomic, Line.Repetition repetition) {
  /** An append gets a random id, unless it has an identity or an idempotency key. */
  public static Write of(Operation operation) {
    return switch (operation) {
      // A random id would make the application's own retry a different request.
      case Append append when append.idempotencyKey().isPresent() && !append.hasIdentity() ->
          single(append, Line.Repetition.OWN_KEY);
      case Append append -> single(append.identified(Append.newId()), Line.Repetition.IDENTITY);
      case Operation.StoredAppend _ -> single(operation, Line.Repetition.IDENTITY);
      default -> single(operation, Line.Repetition.LANE);
    };
  }

  private static Write single(Operation operation, Line.Repetition repetition) {
    return new Write(List.of(operation), false, repetition);
  }

  /** Operations that a node commits together or not at all. Each append must have an identity. */
  public static Write atomic(List<Operation> operations) {
    // Without a lane, a node would recognize the appends, but apply the other writes again.
    boolean onlyAppends = operations.stream().allMatch(Append.class::isInstance);
    return new Write(
        operations, true, onlyAppends ? Line.Repetition.IDENTITY : Line.Repetition.LANE);
  }

  /** The same write, which may also go to a node that does not know its key. */
  public Write atLeastOnce() {
    return repetition == Line.Repetition.OWN_KEY
        ? new Write(operations, atomic, Line.Repetition.AT_LEAST_ONCE)
        : this;
  }
}
