package io.parley.app.view.trace;

import io.parley.app.view.rows.Bytes;
import io.parley.app.view.trace.Trace.Facts;
import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The traces of one kind for a block of 512 versions of one origin's log. It is stored as one
 * replicated record. Most neighbours share their {@link Facts}, so it has a bit set of versions for
 * each distinct value of those. Immutable.
 */
public final class TraceBlock {
  /**
   * The versions in a block. They fit one record even if each entry has facts of its own. Record
   * names depend on it, so it cannot change.
   */
  private static final int VERSIONS = 512;

  /** About the heap that one {@link Facts} takes, without its detail. */
  private static final int FACTS_BYTES = 400;

  /** The entries of a block that share their facts. */
  public record Group(Origin origin, Facts facts, long count, long first, long last) {}

  /** Identifies a block. */
  record Place(Trace.Kind kind, Origin origin, long start) {
    static Place of(Trace.Kind kind, EntryRef ref) {
      return new Place(kind, ref.origin(), ref.version() - ref.version() % VERSIONS);
    }

    String name() {
      return kind.name() + "/" + origin + "/" + start;
    }
  }

  private final Place place;

  /** The bits are versions, counted from the start. */
  private final NavigableMap<Facts, BitSet> versions;

  private final long weight;

  private TraceBlock(Place place, NavigableMap<Facts, BitSet> versions) {
    if (place.kind() == Trace.Kind.UNSETTLED || place.kind() == Trace.Kind.CREDIT) {
      // Accounts count these traces, so an entry must have only one. The greatest facts win.
      BitSet taken = new BitSet();
      for (BitSet bits : versions.descendingMap().values()) {
        bits.andNot(taken);
        taken.or(bits);
      }
    }
    versions.values().removeIf(BitSet::isEmpty);
    this.place = place;
    this.versions = versions;
    this.weight =
        versions.keySet().stream()
            .mapToLong(one -> FACTS_BYTES + one.detail().bytes().length)
            .sum();
  }

  static TraceBlock of(Place place, List<Trace> traces) {
    NavigableMap<Facts, BitSet> versions = new TreeMap<>(Facts.ORDER);
    for (Trace one : traces) {
      versions
          .computeIfAbsent(one.facts(), first -> new BitSet())
          .set((int) (one.ref().version() - place.start()));
    }
    return new TraceBlock(place, versions);
  }

  TraceBlock plus(TraceBlock other) {
    return combine(other, BitSet::or);
  }

  TraceBlock minus(TraceBlock other) {
    return combine(other, BitSet::andNot);
  }

  private TraceBlock combine(TraceBlock other, BiConsumer<BitSet, BitSet> operation) {
    NavigableMap<Facts, BitSet> result = new TreeMap<>(Facts.ORDER);
    versions.forEach((facts, bits) -> result.put(facts, (BitSet) bits.clone()));
    other.versions.forEach(
        (facts, bits) ->
            operation.accept(result.computeIfAbsent(facts, first -> new BitSet()), bits));
    return new TraceBlock(place, result);
  }

  Trace.Kind kind() {
    return place.kind();
  }

  boolean isEmpty() {
    return versions.isEmpty();
  }

  /** About its size in the heap. */
  long weight() {
    return weight;
  }

  Stream<Trace> traces(Predicate<Facts> wanted) {
    return versions.entrySet().stream()
        .filter(one -> wanted.test(one.getKey()))
        .flatMap(one -> one.getValue().stream().mapToObj(bit -> trace(one.getKey(), bit)));
  }

  List<Trace> at(long version) {
    int bit = (int) (version - place.start());
    return versions.entrySet().stream()
        .filter(one -> one.getValue().get(bit))
        .map(one -> trace(one.getKey(), bit))
        .toList();
  }

  private Trace trace(Facts facts, int bit) {
    return new Trace(place.kind(), new EntryRef(place.origin(), place.start() + bit), facts);
  }

  Stream<Group> groups() {
    return versions.entrySet().stream().map(one -> group(one.getKey(), one.getValue()));
  }

  private Group group(Facts facts, BitSet bits) {
    return new Group(
        place.origin(),
        facts,
        bits.cardinality(),
        place.start() + bits.nextSetBit(0),
        place.start() + bits.length() - 1);
  }

  /**
   * Encodes the block as its kind, origin and start, and then each of its facts. Those are followed
   * by their runs of consecutive versions, each as a length and an offset, and then by the length
   * 0.
   */
  byte[] encode() {
    Bytes.Writer out =
        new Bytes.Writer().text(place.kind().name()).origin(place.origin()).natural(place.start());
    versions.forEach(
        (facts, bits) -> {
          facts.write(out);
          for (int from = bits.nextSetBit(0);
              from >= 0;
              from = bits.nextSetBit(bits.nextClearBit(from))) {
            out.natural(bits.nextClearBit(from) - from).natural(from);
          }
          out.natural(0);
        });
    return out.toBytes();
  }

  static TraceBlock decode(byte[] bytes) {
    Bytes.Reader in = new Bytes.Reader(bytes);
    Place place = new Place(Trace.Kind.valueOf(in.name()), in.origin(), in.natural());
    NavigableMap<Facts, BitSet> versions = new TreeMap<>(Facts.ORDER);
    while (in.hasMore()) {
      BitSet bits = versions.computeIfAbsent(Facts.read(in), first -> new BitSet());
      for (int length = in.count(); length > 0; length = in.count()) {
        int from = Objects.checkFromIndexSize(in.count(), length, VERSIONS);
        bits.set(from, from + length);
      }
    }
    return new TraceBlock(place, versions);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof TraceBlock that
            && place.equals(that.place)
            && versions.equals(that.versions));
  }

  @Override
  public int hashCode() {
    return place.hashCode();
  }
}
