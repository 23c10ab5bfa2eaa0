package io.parley.replica;

import io.parley.crdt.LwwRegister;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A write of a register. Merge: the greatest (timestamp, origin, value) wins, as {@link
 * LwwRegister} says; the loser is gone.
 *
 * @param mediaType null if and only if deleted
 * @param value null means deleted; else at most {@link Limits#MAX_VALUE_BYTES} bytes
 */
public record RegisterCell(
    Stamp stamp, String name, @Nullable String mediaType, byte @Nullable [] value)
    implements NamedCell {
  public static final CellKind<RegisterCell> KIND =
      new CellKind<>(
          3,
          0,
          RegisterCell.class,
          false,
          (stamp, in) -> new RegisterCell(stamp, in.name(), in.text(), in.bytes()));

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public RegisterCell(
      Stamp stamp, String name, @Nullable String mediaType, byte @Nullable [] value) {
    this.stamp = stamp;
    this.name = Checks.name(name);
    this.mediaType = mediaType;
    this.value = value;
    if ((mediaType == null) != (value == null)) {
      throw new IllegalArgumentException(
          "media type: got " + mediaType + ", want one if and only if there is a value");
    }
    if (value != null && mediaType != null) {
      Checks.mediaType(mediaType);
      Checks.bytes("value", value, Limits.MAX_VALUE_BYTES);
    }
  }

  /** True if this write removed the value. */
  public boolean deleted() {
    return value == null;
  }

  /** A deletion only wins against what was written before it. */
  @Override
  public boolean live() {
    return !deleted();
  }

  @Override
  public boolean lastWriterWins() {
    return true;
  }

  @Override
  public boolean replacesLargeValues() {
    return true;
  }

  @Override
  public RegisterCell withoutValue() {
    return new RegisterCell(stamp, name, null, null);
  }

  @Override
  public CellKind<RegisterCell> kind() {
    return KIND;
  }

  @Override
  public void write(FieldWriter to) {
    to.text(name).text(mediaType).bytes(value);
  }

  @Override
  public boolean replaces(NamedCell other) {
    LwwRegister present = ((RegisterCell) other).register();
    return !present.merge(register()).equals(present);
  }

  private LwwRegister register() {
    return new LwwRegister(value, mediaType, timestamp(), origin());
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return o instanceof RegisterCell r
        && stamp.equals(r.stamp)
        && name.equals(r.name)
        && Objects.equals(mediaType, r.mediaType)
        && Arrays.equals(value, r.value);
  }

  @Override
  public int hashCode() {
    return stamp.hashCode();
  }

  @Override
  public String toString() {
    return "Register["
        + (name + " " + origin() + " v" + version() + " @" + timestamp() + " ")
        + (value == null ? "deleted]" : value.length + " B]");
  }
}
