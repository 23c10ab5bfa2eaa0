package io.parley.client.internal.operation;

import java.util.Optional;

/** One write, which may stand alone or in an atomic batch. Immutable. */
public sealed interface Operation
    permits Append,
        Operation.StoredAppend,
        Operation.Add,
        Operation.Subtract,
        Operation.ResetCounter,
        Operation.Raise,
        Operation.ResetMaximum,
        Operation.Put,
        Operation.Delete,
        Operation.PutElement,
        Operation.RemoveElement,
        Operation.RenewElement {

  /** An append with an identity, in the form in which an outbox has stored it. */
  record StoredAppend(String line) implements Operation {}

  /** Changes a counter by a number other than 0. */
  record Add(String name, long change) implements Operation {}

  /** Subtracts a positive amount from a counter, unless that leaves less than a floor. */
  record Subtract(String name, long amount, long atLeast) implements Operation {
    public Subtract {
      if (amount < 1) {
        throw new IllegalArgumentException("amount: got " + amount + ", want 1 or more");
      }
    }
  }

  record ResetCounter(String name) implements Operation {}

  record Raise(String name, long value) implements Operation {}

  record ResetMaximum(String name) implements Operation {}

  /** Writes a register. */
  record Put(String name, Value value, Condition condition, Expiry expiry) implements Operation {}

  /** Deletes a register. */
  record Delete(String name) implements Operation {}

  /**
   * Adds a member to a set, or writes a key of a map.
   *
   * @param value empty for a member
   */
  record PutElement(
      CollectionType type,
      String name,
      String key,
      Optional<Value> value,
      Condition condition,
      Expiry expiry)
      implements Operation {}

  record RemoveElement(CollectionType type, String name, String key, Condition condition)
      implements Operation {}

  /** Gives the values of a member or key a new expiry. */
  record RenewElement(CollectionType type, String name, String key, Expiry.After expiry)
      implements Operation {}

  /**
   * Whether a node can apply it in place of one that may have done so. What depends on one node's
   * state cannot be judged at another.
   */
  default boolean canFailOver() {
    return switch (this) {
      case StoredAppend _, Add _, ResetCounter _, Raise _, Delete _ -> true;
      case Subtract _, ResetMaximum _, RenewElement _ -> false;
      case Append append -> append.hasIdentity();
      case Put put -> alwaysHolds(put.condition());
      case PutElement put -> alwaysHolds(put.condition());
      case RemoveElement remove -> alwaysHolds(remove.condition());
    };
  }

  private static boolean alwaysHolds(Condition condition) {
    return condition instanceof Condition.None || condition instanceof Condition.Replacing;
  }

  /** How many characters of names a node must remember in order to take a surplus copy back. */
  default int rememberedChars() {
    return switch (this) {
      case Add add -> add.name().length();
      case Raise raise -> raise.name().length();
      case PutElement put -> put.name().length() + put.key().length();
      default -> 0;
    };
  }
}
