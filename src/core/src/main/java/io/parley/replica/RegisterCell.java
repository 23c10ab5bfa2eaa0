package io.parley.replica;

import io.parley.crdt.LwwRegister;
import io.parley.crdt.Origin;
import io.parley.replica.internal.field.Checks;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A write of a register. Merge: the greatest (timestamp, origin, value) wins, as {@link
 * LwwRegister} says; the loser is gone.
 *
 * @param mediaType null if and only if deleted
 * @param value null means deleted; else at most {@link Limits#MAX_VALUE_BYTES} bytes
 * @param expires when the value expires, in microseconds since the epoch; 0: never
 * @param expired in the tombstone of an expired value: that value's stamp. The tombstone takes its
 *     place in the order, so it loses against a renewal that it has not seen
 */
public record RegisterCell(
    Stamp stamp,
    String name,
    @Nullable String mediaType,
    byte @Nullable [] value,
    long expires,
    @Nullable Stamp expired)
    implements NamedCell {
  public static final CellKind<RegisterCell> KIND =
      new CellKind<>(
          3,
          RegisterCell.class,
          false,
          (stamp, in) ->
              new RegisterCell(
                  stamp,
                  in.name(),
                  in.text(),
                  in.bytes(),
                  in.natural(),
                  in.flag()
                      ? new Stamp(new Origin(in.name(), in.number()), in.natural(), in.natural())
                      : null));

  static final KindBehavior<RegisterCell> BEHAVIOR =
      new KindBehavior<>(KIND, "register") {
        @Override
        public boolean isPlainValue() {
          return true;
        }

        @Override
        public long expires(RegisterCell cell) {
          return cell.expires;
        }

        @Override
        void expire(RegisterCell cell, WriteBatch batch) {
          batch.write(cell::expiry);
        }

        @Override
        void deleteAgain(RegisterCell cell, Origin forked, WriteBatch batch) {
          batch.write(cell::expiry);
        }
      };

  /**
   * The greatest wins. An expiry's tombstone ties with its value on the first two keys, and wins by
   * the third.
   */
  private static final Comparator<RegisterCell> ORDER =
      Comparator.<RegisterCell>comparingLong(cell -> cell.place().timestamp())
          .thenComparing(cell -> cell.place().origin())
          .thenComparing(RegisterCell::isExpiry)
          .thenComparing(RegisterCell::register);

  /** A value that does not expire, or a deletion. */
  public RegisterCell(
      Stamp stamp, String name, @Nullable String mediaType, byte @Nullable [] value) {
    this(stamp, name, mediaType, value, 0, null);
  }

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public RegisterCell(
      Stamp stamp,
      String name,
      @Nullable String mediaType,
      byte @Nullable [] value,
      long expires,
      @Nullable Stamp expired) {
    Checks.atLeast("expires", expires, 0);
    if (value == null ? expires != 0 : expired != null) {
      throw new IllegalArgumentException(
          "expiry: got a field that does not fit the value, want none");
    }
    this.expires = expires;
    this.expired = expired;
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

  /** Whether readers must take the value for deleted at this time. */
  public boolean isExpired(long now) {
    return expires > 0 && now >= expires;
  }

  /** Whether this is the tombstone of an expired value. */
  public boolean isExpiry() {
    return expired != null;
  }

  /** The tombstone for this value once it has expired. */
  public RegisterCell expiry(Stamp at) {
    return new RegisterCell(at, name, null, null, 0, stamp);
  }

  /**
   * The stamp by which this cell is ordered. An expiry's tombstone takes that of the expired value.
   * But it is never after the cell's own stamp, so that any later write wins.
   */
  private Stamp place() {
    return expired != null && expired.timestamp() < timestamp() ? expired : stamp;
  }

  @Override
  public long deletableFrom() {
    return timestamp();
  }

  /** A deletion only wins against what was written before it. */
  @Override
  public boolean live() {
    return !deleted();
  }

  @Override
  public boolean lastWriterWins() {
    return !isExpiry();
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
    // Leave unused fields out, so that stored cells without them keep their weights.
    if (expires != 0 || expired != null) {
      to.number(expires).flag(expired != null);
    }
    if (expired != null) {
      new EntryRef(expired.origin(), expired.version()).write(to).number(expired.timestamp());
    }
  }

  @Override
  public boolean replaces(NamedCell other) {
    return ORDER.compare(this, (RegisterCell) other) > 0;
  }

  private LwwRegister register() {
    return new LwwRegister(value, mediaType, timestamp(), origin());
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return o instanceof RegisterCell r
        && stamp.equals(r.stamp)
        && name.equals(r.name)
        && expires == r.expires
        && Objects.equals(expired, r.expired)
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
