package io.parley.view.index;

import io.parley.view.Sighting;
import io.parley.view.index.ViewRow.Identified;
import io.parley.view.index.ViewRow.Status;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A view's entries with one identity. The log's order decides, unless a statement has decided. */
final class Copies {
  private static final Status[] STATUSES = Status.values();

  /**
   * @param pinned the status that a statement has given it
   */
  private record Copy(Key position, Identified identified, @Nullable Status pinned) {}

  private final List<Copy> copies = new ArrayList<>(1);

  Copies(byte @Nullable [] stored) {
    for (var in = new Bytes.Reader(stored == null ? new byte[0] : stored); in.hasMore(); ) {
      int pinned = in.count();
      copies.add(
          new Copy(in.key(), Identified.read(in), pinned == 0 ? null : STATUSES[pinned - 1]));
    }
  }

  void add(Key position, Identified identified) {
    copies.add(new Copy(position, identified, null));
    copies.sort((one, other) -> inLogOrder(one.position().bytes(), other.position().bytes()));
  }

  /** After the event's time, a position has the log's order, inverted. */
  private static int inLogOrder(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(other, Long.BYTES, other.length, one, Long.BYTES, one.length);
  }

  void remove(Key position) {
    copies.removeIf(copy -> copy.position().equals(position));
  }

  /** Fixes the status of a copy, whichever others come or go. */
  void pin(Key position, Status status) {
    copies.replaceAll(
        copy ->
            copy.position().equals(position)
                ? new Copy(position, copy.identified(), status)
                : copy);
  }

  /** In the log's order. */
  List<Key> positions() {
    return copies.stream().map(Copy::position).toList();
  }

  boolean hasContentOf(Sighting other) {
    return copies.stream()
        .anyMatch(one -> one.identified().sighting().content() == other.content());
  }

  /** By position. */
  Map<Key, Status> statuses() {
    Map<Key, Status> statuses = new HashMap<>();
    List<Sighting> earlier = new ArrayList<>();
    for (Copy copy : copies) {
      Status pinned = copy.pinned();
      statuses.put(copy.position(), pinned == null ? copy.identified().status(earlier) : pinned);
      earlier.add(copy.identified().sighting());
    }
    return statuses;
  }

  /** Null if there is none. */
  @SuppressWarnings("EnumOrdinal") // Another order needs a new Keys.FORMAT.
  byte @Nullable [] encode() {
    Bytes.Writer out = new Bytes.Writer();
    for (Copy copy : copies) {
      Status pinned = copy.pinned();
      copy.identified()
          .write(
              out.natural(pinned == null ? 0 : pinned.ordinal() + 1)
                  .bytes(copy.position().bytes()));
    }
    return copies.isEmpty() ? null : out.toBytes();
  }
}
