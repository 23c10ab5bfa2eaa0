package io.parley.view.index;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.view.index.ViewRow.Status;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A view's entries with one identity. The first in log order counts, whichever arrived first. */
final class Copies {
  private static final int CONTENT_HASH = 8;

  private record Copy(Key position, Key content) {}

  private final List<Copy> copies = new ArrayList<>(1);

  Copies(byte @Nullable [] stored) {
    for (var in = new Bytes.Reader(stored == null ? new byte[0] : stored); in.hasMore(); ) {
      copies.add(new Copy(in.key(), in.key()));
    }
  }

  /** A hash of what the log compares to tell a duplicate from a conflict. */
  static Key contentOf(Entry entry) {
    Bytes.Writer out = new Bytes.Writer().text(entry.attributes().key());
    Hash fingerprint = entry.attributes().fingerprint();
    return (fingerprint != null
            ? out.text(null).bytes(fingerprint.bytes())
            : out.text(entry.mediaType()).bytes(entry.payload()))
        .toHash(CONTENT_HASH);
  }

  void add(Key position, Key content) {
    copies.add(new Copy(position, content));
    copies.sort((one, other) -> inLogOrder(one.position().bytes(), other.position().bytes()));
  }

  /** After the event's time, a position has the log's order, inverted. */
  private static int inLogOrder(byte[] one, byte[] other) {
    return Arrays.compareUnsigned(other, Long.BYTES, other.length, one, Long.BYTES, one.length);
  }

  void remove(Key position) {
    copies.removeIf(copy -> copy.position().equals(position));
  }

  /** In the log's order. */
  List<Key> positions() {
    return copies.stream().map(Copy::position).toList();
  }

  /** By position. */
  Map<Key, Status> statuses() {
    Map<Key, Status> statuses = new HashMap<>();
    Set<Key> seen = new HashSet<>();
    for (Copy copy : copies) {
      Status ifNew = seen.isEmpty() ? Status.COUNTED : Status.CONFLICT;
      statuses.put(copy.position(), seen.add(copy.content()) ? ifNew : Status.DUPLICATE);
    }
    return statuses;
  }

  /** Null if there is none. */
  byte @Nullable [] encode() {
    Bytes.Writer out = new Bytes.Writer();
    copies.forEach(copy -> out.bytes(copy.position().bytes()).bytes(copy.content().bytes()));
    return copies.isEmpty() ? null : out.toBytes();
  }
}
