package io.parley.replica.internal.lane;

import io.parley.replica.ElementCell;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import io.parley.replica.Limits;
import io.parley.replica.internal.field.Checks;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * What a line of a request does, as far as that matters for applying it twice.
 *
 * @param name of the cells that it writes; empty unless {@link #needsTakeBack}
 * @param amount what it adds to a counter. In a mark, a raise has the epoch of its maximum here
 */
public record Change(Type type, String name, long amount) {

  public enum Type {
    /** Adds to a counter, or subtracts from it. */
    ADD,
    RAISE,
    /** Adds a member to a set. */
    MEMBER,
    /** Puts a value into a map. */
    ENTRY,
    /**
     * An earlier copy does no harm. A register's write loses by its timestamp, a removal cannot
     * have seen later writes, and an entry with an identity is a duplicate.
     */
    REPEATABLE,
    /** Only the first attempt may apply it, as with a condition, which belongs to one node. */
    ONCE
  }

  /** The types that marks hold. They store the index in this list, so it must never change. */
  private static final List<Type> STORED = List.of(Type.ADD, Type.RAISE, Type.MEMBER, Type.ENTRY);

  public static final Change REPEATABLE = new Change(Type.REPEATABLE, "", 0);
  public static final Change ONCE = new Change(Type.ONCE, "", 0);

  /** An upper bound on the bytes that a change takes in a mark, besides its name. */
  private static final int OVERHEAD_BYTES = 32;

  /** Refuses an invalid name with an {@link IllegalArgumentException}. */
  public Change {
    switch (type) {
      case ADD, RAISE -> Checks.name(name);
      case MEMBER, ENTRY -> {
        Checks.name(ElementCell.collectionOf(name));
        Checks.text("key", ElementCell.keyOf(name), Limits.MAX_NAME_CHARS);
      }
      case REPEATABLE, ONCE -> Checks.range("name's length", name.length(), 0, 0);
    }
  }

  boolean needsTakeBack() {
    return !name.isEmpty();
  }

  /** The room that it needs in a mark. */
  int bytes() {
    return needsTakeBack() ? OVERHEAD_BYTES + name.getBytes(StandardCharsets.UTF_8).length : 0;
  }

  private static boolean isOfElement(Type type) {
    return type == Type.MEMBER || type == Type.ENTRY;
  }

  static Change read(FieldReader in) {
    Type type = STORED.get(Checks.range("type", in.natural(), 0, STORED.size() - 1));
    return isOfElement(type)
        ? new Change(type, ElementCell.nameOf(in.name(), in.name()), 0)
        : new Change(type, in.name(), in.number());
  }

  void write(FieldWriter to) {
    to.number(STORED.indexOf(type));
    if (isOfElement(type)) {
      to.text(ElementCell.collectionOf(name)).text(ElementCell.keyOf(name));
    } else {
      to.text(name).number(amount);
    }
  }
}
