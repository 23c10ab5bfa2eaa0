package io.parley.node.revert;

import io.parley.access.ForbiddenException;
import io.parley.access.Rights;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ParleyException;
import io.parley.node.revert.Difference.Reason;
import io.parley.node.state.ElementService;
import io.parley.node.state.ElementVersion;
import io.parley.node.state.Expiry;
import io.parley.node.state.Precondition;
import io.parley.node.state.Value;
import io.parley.node.writer.Write;
import io.parley.replica.CellKind;
import io.parley.replica.ElementCell;
import io.parley.replica.MaxCell;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Makes the ordinary writes that give an item the values that it had in a checkpoint. */
record Undoing(ValueServices data, Rights rights, long now) {
  private static final ElementVersion NO_VALUES = new ElementVersion(Set.of());

  /** The difference, with the reason if a revert would leave it alone. */
  Difference judged(Difference difference) {
    if (!difference.before().isEmpty() && valid(difference).isEmpty()) {
      return difference.skip(Reason.EXPIRED, "The value in the checkpoint has expired since.");
    }
    if (!rights.mayWriteName(difference.item().name())) {
      return difference.skip(Reason.REFUSED, "You may not write this name.");
    }
    try {
      // The services refuse a reserved or read-only name as soon as they are asked for a write.
      writes(difference);
      return difference;
    } catch (ParleyException | ForbiddenException e) {
      return difference.skip(Reason.REFUSED, e.getMessage());
    }
  }

  private List<Content> valid(Difference difference) {
    return difference.before().stream().filter(value -> !value.isExpired(now)).toList();
  }

  /** The writes that undo a difference. They must share a commit. */
  List<Write<?>> writes(Difference difference) {
    String name = difference.item().cellName();
    List<Content> wanted = valid(difference);
    return switch (difference.item().type()) {
      case COUNTER -> List.of(ofCounter(name, wanted, difference.after()));
      case MAXIMUM -> ofMaximum(name, wanted);
      case REGISTER -> List.of(ofRegister(name, wanted));
      case SET -> ofElement(ElementCell.SET, name, wanted);
      case MAP -> ofElement(ElementCell.MAP, name, wanted);
    };
  }

  private Write<?> ofCounter(String name, List<Content> wanted, List<Content> present) {
    if (wanted.isEmpty()) {
      return data.counters().resetting(name);
    }
    BigInteger by = Difference.number(wanted).subtract(Difference.number(present));
    if (by.abs().bitLength() >= Long.SIZE) {
      throw new MergeConflictException(
          "The difference of %d is too large for one change. Reset the counter first."
              .formatted(by));
    }
    return by.signum() > 0
        ? data.counters().incrementing(name, by.longValueExact())
        : data.counters().decrementing(name, by.negate().longValueExact());
  }

  private List<Write<?>> ofMaximum(String name, List<Content> wanted) {
    // A maximum only rises, so it must be reset before it can take a lower value.
    Write<?> reset = data.cells().removing(batch -> MaxCell.reset(batch, name));
    long value = Difference.number(wanted).longValueExact();
    return wanted.isEmpty()
        ? List.of(reset)
        : List.of(
            reset,
            data.cells().writing(MaxCell.KIND, name, batch -> MaxCell.raise(batch, name, value)));
  }

  private Write<?> ofRegister(String name, List<Content> wanted) {
    if (wanted.isEmpty()) {
      return data.registers().deleting(name, Precondition.NONE);
    }
    Content value = wanted.get(0);
    return data.registers()
        .putting(
            name,
            Objects.requireNonNull(value.mediaType()),
            value.toBytes(),
            Precondition.NONE,
            new Expiry.At(value.expires()));
  }

  /** The oldest value replaces all that are there, and the later ones become its rivals again. */
  private List<Write<?>> ofElement(CellKind<ElementCell> kind, String name, List<Content> wanted) {
    // The first write replaces all present values. The others claim to have seen none, so they
    // replace nothing.
    var all = new ElementService.Target(kind, name, Optional.empty(), Precondition.NONE);
    var none = new ElementService.Target(kind, name, Optional.of(NO_VALUES), Precondition.NONE);
    if (wanted.isEmpty()) {
      return List.of(data.elements().removing(all));
    }
    List<Write<?>> writes = new ArrayList<>();
    for (int i = wanted.size() - 1; i >= 0; i--) {
      Content one = wanted.get(i);
      Value value = one.mediaType() == null ? null : new Value(one.mediaType(), one.toBytes());
      writes.add(
          data.elements()
              .writing(writes.isEmpty() ? all : none, value, new Expiry.At(one.expires())));
    }
    return Collections.unmodifiableList(writes);
  }
}
