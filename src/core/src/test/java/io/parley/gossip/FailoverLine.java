package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Counters;
import io.parley.replica.ElementCell;
import io.parley.replica.Elements;
import io.parley.replica.MaxCell;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** One write of a simulated client, with every copy that any node has committed. */
final class FailoverLine {

  enum Op {
    ADD("c"),
    RESET("c"),
    RAISE("x"),
    RESET_MAXIMUM("x"),
    PUT("r"),
    DELETE("r"),
    ADD_MEMBER("s"),
    REMOVE_MEMBER("s"),
    PUT_ENTRY("m"),
    REMOVE_ENTRY("m"),
    APPEND("l");

    final String prefix;

    Op(String prefix) {
      this.prefix = prefix;
    }
  }

  /**
   * One application of the line.
   *
   * @param attempt its ordinal
   * @param seen the node's versions just before
   * @param first the version of its first cell, or of the node's next one if it has none
   * @param timestamp the least that its cells can have
   * @param removed the value that a reset has found in a maximum
   * @param commit the node's versions after the attempt
   */
  record Applied(
      int attempt,
      Origin origin,
      VersionVector seen,
      long first,
      int cells,
      long timestamp,
      long removed,
      VersionVector commit) {

    Applied in(VersionVector committed) {
      return new Applied(attempt, origin, seen, first, cells, timestamp, removed, committed);
    }

    boolean hasSeen(Applied other) {
      return seen.get(other.origin) >= other.first;
    }
  }

  /** How long a value lasts if it expires. */
  static final long LIFE = 2_000_000;

  final Op op;
  final String name;

  /** An amount or a value, which no other line has. */
  final long value;

  final boolean conditional;
  final boolean expires;
  final List<Applied> copies = new ArrayList<>();

  FailoverLine(Op op, int name, long value, boolean conditional, boolean expires) {
    this.op = op;
    this.name =
        op.prefix.equals("s") || op.prefix.equals("m")
            ? ElementCell.nameOf(op.prefix, "k" + name)
            : op.prefix + name;
    this.value = value;
    this.conditional = conditional;
    this.expires = expires;
  }

  Change change() {
    if (conditional) {
      return Change.ONCE;
    }
    return switch (op) {
      case ADD -> new Change(Change.Type.ADD, name, value);
      case RAISE -> new Change(Change.Type.RAISE, name, 0);
      case ADD_MEMBER -> new Change(Change.Type.MEMBER, name, 0);
      case PUT_ENTRY -> new Change(Change.Type.ENTRY, name, 0);
      case RESET, PUT, DELETE, REMOVE_MEMBER, REMOVE_ENTRY -> Change.REPEATABLE;
      case RESET_MAXIMUM, APPEND -> Change.ONCE;
    };
  }

  byte[] bytes() {
    return Long.toString(value).getBytes(StandardCharsets.UTF_8);
  }

  Applied stage(WriteBatch batch, int attempt) {
    VersionVector seen = batch.result().version();
    long before = batch.version(batch.current());
    long timestamp = batch.nextTimestamp();
    long expiry = expires ? batch.now() + LIFE : 0;
    long removed = 0;
    switch (op) {
      case ADD -> {
        var _ = value > 0 ? batch.increment(name, value) : batch.decrement(name, -value);
      }
      case RESET -> Counters.reset(batch, name);
      case RAISE -> MaxCell.raise(batch, name, value);
      case RESET_MAXIMUM -> removed = MaxCell.reset(batch, name).map(MaxCell::value).orElse(0L);
      case PUT -> batch.put(name, "text/plain", bytes(), expiry);
      case DELETE -> batch.delete(name);
      case ADD_MEMBER -> Elements.add(batch, name, expiry, _ -> true);
      case REMOVE_MEMBER -> Elements.remove(batch, ElementCell.SET, name, _ -> true);
      case PUT_ENTRY -> Elements.put(batch, name, "text/plain", bytes(), expiry, _ -> true);
      case REMOVE_ENTRY -> Elements.remove(batch, ElementCell.MAP, name, _ -> true);
      case APPEND -> batch.append("text/plain", bytes());
    }
    int cells = (int) (batch.version(batch.current()) - before);
    return new Applied(attempt, batch.current(), seen, before + 1, cells, timestamp, removed, seen);
  }

  @Override
  public String toString() {
    return op + " " + name + " " + value + " " + copies;
  }
}
