package io.parley.replica;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.internal.field.Checks;
import io.parley.replica.internal.field.Records;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Names an entry, or any other write, by its origin and version, so that it can be compared with a
 * cursor.
 */
public record EntryRef(Origin origin, long version) implements Comparable<EntryRef> {
  private static final Comparator<EntryRef> ORDER =
      Comparator.comparing(EntryRef::origin).thenComparingLong(EntryRef::version);

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public EntryRef {
    Checks.version(version, 1);
  }

  /** The reference to an entry. */
  public static EntryRef of(Entry entry) {
    return new EntryRef(entry.origin(), entry.version());
  }

  /** Reads what {@link #toString} writes, or throws an {@link InvalidInputException}. */
  public static EntryRef parse(String text) {
    Checks.text("ref", text, Limits.MAX_NAME_CHARS);
    int end = text.lastIndexOf('~');
    try {
      return new EntryRef(
          Origin.parse(text.substring(0, Math.max(0, end))),
          Long.parseLong(text.substring(end + 1)));
    } catch (IllegalArgumentException e) {
      throw new InvalidInputException(
          "ref: got \"" + text + "\", want the ref of a polled or parked entry", e);
    }
  }

  /** Whether a consumer at this cursor has passed the entry. */
  public boolean isCoveredBy(VersionVector cursor) {
    return version <= cursor.get(origin);
  }

  static EntryRef read(FieldReader in) {
    return new EntryRef(new Origin(in.name(), in.number()), in.natural());
  }

  FieldWriter write(FieldWriter to) {
    return to.text(origin.node()).number(origin.incarnation()).number(version);
  }

  /** Writes a version vector as one reference for each origin. */
  static void writeVector(VersionVector vector, FieldWriter to) {
    to.records(
        vector.asMap().entrySet(),
        (one, out) -> new EntryRef(one.getKey(), one.getValue()).write(out));
  }

  static VersionVector readVector(FieldReader in) {
    List<EntryRef> versions = in.records(Limits.MAX_ORIGINS, EntryRef::read);
    return VersionVector.of(
        Records.ascending("origins", versions, EntryRef::origin, Limits.MAX_ORIGINS).stream()
            .collect(Collectors.toMap(EntryRef::origin, EntryRef::version)));
  }

  @Override
  public int compareTo(EntryRef other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return origin + "~" + version;
  }
}
