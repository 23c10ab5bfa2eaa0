package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.internal.field.CellWeight;
import io.parley.replica.internal.field.Checks;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A write of one element: a member of a set, or an entry of a map. Each element has cells of its
 * own, so a change costs the same in a collection of any size. {@link Elements} writes them.
 *
 * <p>Merge: a write replaces the writes that it has seen, and no others. So concurrent values all
 * stay, and a value survives a removal that has not seen it.
 *
 * <p>A version vector says what a write has seen. It can do so only for writes that each replace
 * the one before, and that is not true of all writes of one origin. A caller may name an old
 * version, so that a later value of the same node must stay. So each origin writes in <b>lanes</b>,
 * and the vector has a component for each origin and lane. A write takes another lane if its usual
 * one has a cell that it does not replace.
 *
 * <p>Source: Preguiça et al., "Dotted Version Vectors: Logical Clocks for Optimistic Replication",
 * 2010. Here the dot is the stamp's version.
 *
 * @param kind {@link #SET} or {@link #MAP}
 * @param name as {@link #nameOf} makes it
 * @param seen the writes of this element that it replaces, also indirectly
 * @param mediaType of a map's value; otherwise null
 * @param value null in a removal, and empty for a member of a set
 * @param expires when the value expires, in microseconds since the epoch; 0: never. In a removal,
 *     it is the expiry that has caused it
 */
public record ElementCell(
    CellKind<ElementCell> kind,
    Stamp stamp,
    String name,
    long lane,
    VersionVector seen,
    @Nullable String mediaType,
    byte @Nullable [] value,
    long expires)
    implements NamedCell {

  public static final CellKind<ElementCell> SET =
      new CellKind<>(36, ElementCell.class, false, ElementCell::readMember);
  public static final CellKind<ElementCell> MAP =
      new CellKind<>(37, ElementCell.class, false, ElementCell::readEntry);

  /** No name or key has a control character, so no collection's cells begin like another's. */
  private static final char SEPARATOR = '\u001f';

  /** The longest result of {@link #nameOf} that a database takes, in UTF-16 units. */
  public static final int MAX_NAME_UNITS = 400;

  /** An upper bound on the bytes of one component of {@link #seen}. */
  private static final int LANE_BYTES = 100;

  /** A message has room for this many components beside the largest value. */
  private static final int FREE_LANES = 32;

  /**
   * Spreads the lanes of an origin over all incarnations, so that they do not collide with another
   * origin's.
   */
  private static final long LANE_STEP = 0x9E3779B97F4A7C15L;

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public ElementCell(
      CellKind<ElementCell> kind,
      Stamp stamp,
      String name,
      long lane,
      VersionVector seen,
      @Nullable String mediaType,
      byte @Nullable [] value,
      long expires) {
    Checks.name(collectionOf(name));
    Checks.text("key", keyOf(name), Limits.MAX_NAME_CHARS);
    Checks.range("name and key, in UTF-16 units", name.length() - 1L, 2, MAX_NAME_UNITS - 1);
    Checks.atLeast("expires", expires, 0);
    boolean member = kind.tag() == SET.tag();
    if ((mediaType != null) != (value != null && !member)) {
      throw new IllegalArgumentException(
          "media type: got " + mediaType + ", want one if and only if a map has a value");
    }
    if (mediaType != null) {
      Checks.mediaType(mediaType);
    }
    if (value != null) {
      // A long vector takes room from the value, so that the cell still fits a message.
      int room = Limits.MAX_VALUE_BYTES - LANE_BYTES * Math.max(0, seen.size() - FREE_LANES);
      Checks.bytes("value", value, member ? 0 : Math.max(0, room));
    }
    if (seen.get(writer(stamp.origin(), lane)) >= stamp.version()) {
      throw new IllegalArgumentException("seen: got " + seen + ", want only earlier writes");
    }
    this.kind = kind;
    this.stamp = stamp;
    this.name = name;
    this.lane = lane;
    this.seen = seen;
    this.mediaType = mediaType;
    this.value = value;
    this.expires = expires;
  }

  private static ElementCell readMember(Stamp stamp, FieldReader in) {
    return new ElementCell(
        SET,
        stamp,
        nameOf(in.name(), in.name()),
        in.number(),
        EntryRef.readVector(in),
        null,
        in.flag() ? new byte[0] : null,
        in.natural());
  }

  private static ElementCell readEntry(Stamp stamp, FieldReader in) {
    return new ElementCell(
        MAP,
        stamp,
        nameOf(in.name(), in.name()),
        in.number(),
        EntryRef.readVector(in),
        in.text(),
        in.bytes(),
        in.natural());
  }

  @Override
  public void write(FieldWriter to) {
    EntryRef.writeVector(seen, to.text(collectionOf(name)).text(keyOf(name)).number(lane));
    if (kind.tag() == SET.tag()) {
      to.flag(live());
    } else {
      to.text(mediaType).bytes(value);
    }
    to.number(expires);
  }

  /** The name of an element's cells. With an empty key, it is the prefix of all in a collection. */
  public static String nameOf(String collection, String key) {
    return collection + SEPARATOR + key;
  }

  /** The set or map in a cell's name. */
  public static String collectionOf(String name) {
    return name.substring(0, Math.max(0, name.indexOf(SEPARATOR)));
  }

  /** The member or key in a cell's name. */
  public static String keyOf(String name) {
    return name.substring(name.indexOf(SEPARATOR) + 1);
  }

  /**
   * The component of a lane in version vectors. A vector's keys are origins, so each lane but 0 is
   * given a made-up incarnation of the same node.
   */
  private static Origin writer(Origin origin, long lane) {
    return lane == 0 ? origin : new Origin(origin.node(), origin.incarnation() + lane * LANE_STEP);
  }

  /** What a write has seen once it has seen this one. */
  VersionVector clock() {
    return seen.with(writer(origin(), lane), version());
  }

  /**
   * Whether this write has seen the other. The first condition is enough for cells that nodes
   * really write. The second keeps this a strict order even for forged ones.
   */
  @Override
  public boolean replaces(NamedCell other) {
    ElementCell rival = (ElementCell) other;
    return seen.get(writer(rival.origin(), rival.lane)) >= rival.version()
        && seen.covers(rival.seen);
  }

  /** Whether readers see a value here at this time. */
  public boolean hasValue(long now) {
    return live() && (expires == 0 || now < expires);
  }

  @Override
  public boolean live() {
    return value != null;
  }

  @Override
  public long deletableFrom() {
    return timestamp();
  }

  @Override
  public boolean replacesLargeValues() {
    return kind.tag() == MAP.tag();
  }

  @Override
  public ElementCell withoutValue() {
    return value == null || value.length == 0
        ? this
        : new ElementCell(kind, stamp, name, lane, seen, mediaType, new byte[0], expires);
  }

  /** Computed without encoding the vector, because each write asks several times. */
  @Override
  public int weight() {
    CellWeight weight = new CellWeight();
    weight.text(name).number(lane).text(mediaType).bytes(value).number(expires);
    return weight.bytes() + LANE_BYTES * seen.size();
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ElementCell that
        && kind.tag() == that.kind.tag()
        && stamp.equals(that.stamp)
        && name.equals(that.name)
        && lane == that.lane
        && expires == that.expires
        && seen.equals(that.seen)
        && Objects.equals(mediaType, that.mediaType)
        && Arrays.equals(value, that.value);
  }

  @Override
  public int hashCode() {
    return stamp.hashCode();
  }

  @Override
  public String toString() {
    return "Element[%s %s %s v%s lane %s %s after %s]"
        .formatted(
            collectionOf(name),
            keyOf(name),
            origin(),
            version(),
            lane,
            value == null ? "removed" : value.length + " B",
            seen);
  }
}
