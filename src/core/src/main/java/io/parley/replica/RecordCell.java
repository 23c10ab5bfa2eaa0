package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.kind.RecordKind;
import io.parley.replica.internal.scan.CellMerge;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One value of a record that a feature keeps for itself, such as the position of a site link. It is
 * a multi-value register, so concurrent values all stay. Merge: a write replaces those that it has
 * seen.
 *
 * @param seen the writes of this name that it replaces, also indirectly
 */
record RecordCell(Stamp stamp, String name, VersionVector seen, byte[] value) implements NamedCell {
  private static final int MAX_BYTES = 512 * 1024;

  static final CellKind<RecordCell> KIND =
      new CellKind<>(
          35,
          RecordCell.class,
          false,
          (stamp, in) ->
              new RecordCell(
                  stamp,
                  in.name(),
                  EntryRef.readVector(in),
                  Objects.requireNonNullElse(in.bytes(), new byte[0])));

  static final KindBehavior<RecordCell> BEHAVIOR =
      new KindBehavior<>(KIND, "record") {
        /* Both ends of an idle link keep recording their last contact. */
        @Override
        public boolean isHeartbeat(RecordCell cell) {
          return cell.name().matches("link/state|contacts/.*");
        }
      };

  static final RecordKind<CellKind<?>, NamedCell, Stamp> ACCESS =
      new RecordKind<>() {
        @Override
        public CellKind<?> kind() {
          return KIND;
        }

        @Override
        public NamedCell cell(
            Stamp stamp, String name, List<? extends NamedCell> present, byte[] value) {
          VersionVector seen = VersionVector.EMPTY;
          for (NamedCell one : present) {
            seen = seen.merge(((RecordCell) one).clock());
          }
          return new RecordCell(stamp, name, seen, value);
        }

        @Override
        public byte[] value(NamedCell cell) {
          return ((RecordCell) cell).value();
        }
      };

  RecordCell {
    Checks.name(name);
    Checks.bytes("record", value, MAX_BYTES);
  }

  /** The writes that this cell stands for: those that it has seen, and itself. */
  private VersionVector clock() {
    return seen.with(origin(), Math.max(version(), seen.get(origin())));
  }

  @Override
  public CellKind<RecordCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    EntryRef.writeVector(seen, to.text(name));
    to.bytes(value.length == 0 ? null : value);
  }

  /** Clocks can be equal only after a fork, whose sides have used the same versions. */
  @Override
  public boolean replaces(NamedCell other) {
    VersionVector own = clock();
    VersionVector its = ((RecordCell) other).clock();
    return own.covers(its) && (!own.equals(its) || CellMerge.ORDER.compare(this, other) > 0);
  }

  @Override
  public boolean confidential() {
    return true;
  }

  /** Counts only bytes, so that this cell does not count against the limit on names. */
  @Override
  public Usage usage() {
    return new Usage(0, weight());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RecordCell that
        && stamp.equals(that.stamp)
        && name.equals(that.name)
        && seen.equals(that.seen)
        && Arrays.equals(value, that.value);
  }

  @Override
  public int hashCode() {
    return stamp.hashCode();
  }

  @Override
  public String toString() {
    return "Record[%s %s v%s]".formatted(name, origin(), version());
  }
}
