package io.parley.app.view.trace;

import io.parley.crdt.Origin;
import io.parley.replica.EntryRef;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the nodes know of a view's entries that are gone. Immutable.
 *
 * <p>Only its body tells an entry's period and its group in a statement. When an erasure or a hard
 * limit takes the body, each node that has a row for it therefore leaves a {@link Trace}. The nodes
 * replicate those, and merge them by union. A view's figures then follow from the log, the
 * statements and the traces, and stay the same after a new price, on a new disk and at a new node
 * (invariant I24 of the design).
 *
 * <p>Most entries that are gone need no trace, because a statement has them. But an entry also
 * lacks one if no node has read it in time. {@link Coverage} tells these two apart, and only the
 * latter makes the counts of an account unknown.
 *
 * <p>Both are divided into named records, so that a change rewrites little.
 */
public final class Traces {
  public static final Traces NONE = new Traces(Map.of(), Map.of());

  /** The heap that the traces of one kind may take. Further entries count as unread. */
  private static final long MAX_WEIGHT = 24L << 20;

  private final Map<String, TraceBlock> blocks;
  private final Map<String, List<Coverage>> coverage;
  private final Map<Trace.Kind, Long> weights = new EnumMap<>(Trace.Kind.class);

  /** Caches the ranges that have a gap; null until {@link #gaps} is first called. */
  private volatile @Nullable List<Coverage> withGaps;

  private Traces(Map<String, TraceBlock> blocks, Map<String, List<Coverage>> coverage) {
    this.blocks = blocks;
    this.coverage = coverage;
    blocks.values().forEach(block -> weights.merge(block.kind(), block.weight(), Long::sum));
  }

  public static Traces of(List<Trace> traces, List<Coverage> read) {
    Map<String, TraceBlock> blocks = new HashMap<>();
    traces.stream()
        .collect(Collectors.groupingBy(one -> TraceBlock.Place.of(one.kind(), one.ref())))
        .forEach((place, together) -> blocks.put(place.name(), TraceBlock.of(place, together)));
    Map<String, List<Coverage>> coverage = new HashMap<>();
    read.stream()
        .collect(Collectors.groupingBy(one -> one.removal().recordName()))
        .forEach((name, together) -> coverage.put(name, Coverage.merge(together.stream())));
    return new Traces(blocks, coverage);
  }

  public boolean isEmpty() {
    return blocks.isEmpty() && coverage.isEmpty();
  }

  /** The union of both. It returns this same object if the other has nothing new. */
  public Traces plus(Traces other) {
    if (other.isEmpty()) {
      return this;
    }
    Map<String, TraceBlock> allBlocks = new HashMap<>(blocks);
    other.blocks.forEach((name, block) -> allBlocks.merge(name, block, TraceBlock::plus));
    Map<String, List<Coverage>> allCoverage = new HashMap<>(coverage);
    other.coverage.forEach(
        (name, ranges) ->
            allCoverage.merge(
                name,
                ranges,
                (own, added) -> Coverage.merge(Stream.concat(own.stream(), added.stream()))));
    return allBlocks.equals(blocks) && allCoverage.equals(coverage)
        ? this
        : new Traces(allBlocks, allCoverage);
  }

  /** Without the other's traces. The coverage stays. */
  public Traces minus(Traces other) {
    Map<String, TraceBlock> rest = new HashMap<>(blocks);
    other.blocks.forEach(
        (name, block) -> rest.computeIfPresent(name, (same, own) -> own.minus(block)));
    rest.values().removeIf(TraceBlock::isEmpty);
    return new Traces(rest, coverage);
  }

  /** Only the traces that pass a test. */
  public Traces select(Predicate<Trace.Facts> candidates, Predicate<Trace> wanted) {
    Map<String, TraceBlock> chosen = new HashMap<>();
    blocks
        .values()
        .forEach(
            block ->
                chosen.putAll(
                    of(block.traces(candidates).filter(wanted).toList(), List.of()).blocks));
    return new Traces(chosen, Map.of());
  }

  /** The part of their room that the traces of a kind take. */
  public double fullness(Trace.Kind kind) {
    return (double) weights.getOrDefault(kind, 0L) / MAX_WEIGHT;
  }

  /** The traces of an entry. There are several if nodes have known different things of it. */
  public List<Trace> find(Trace.Kind kind, EntryRef entry) {
    TraceBlock block =
        weights.containsKey(kind) ? blocks.get(TraceBlock.Place.of(kind, entry).name()) : null;
    return block == null ? List.of() : block.at(entry.version());
  }

  public Stream<Trace> matching(Trace.Kind kind, Predicate<Trace.Facts> wanted) {
    return blocksOf(kind).flatMap(block -> block.traces(wanted));
  }

  public Stream<TraceBlock.Group> groups(Trace.Kind kind) {
    return blocksOf(kind).flatMap(TraceBlock::groups);
  }

  private Stream<TraceBlock> blocksOf(Trace.Kind kind) {
    return weights.containsKey(kind)
        ? blocks.values().stream().filter(block -> block.kind() == kind)
        : Stream.empty();
  }

  /** The traces that an earlier value lacks, and some of their neighbours. */
  public Stream<Trace> since(Traces earlier, Trace.Kind kind) {
    return blocks.entrySet().stream()
        .filter(
            one ->
                one.getValue().kind() == kind
                    && !one.getValue().equals(earlier.blocks.get(one.getKey())))
        .flatMap(one -> one.getValue().traces(any -> true));
  }

  /** The greatest timestamp of an entry that was erased before any node had read it; or 0. */
  public long unreadErased() {
    return unread(true);
  }

  /** The greatest timestamp of an entry that had expired before any node had read it; or 0. */
  public long unreadExpired() {
    return unread(false);
  }

  private long unread(boolean erased) {
    return gaps()
        .filter(one -> one.removal().isErasure() == erased)
        .mapToLong(one -> one.gap().timestamp())
        .max()
        .orElse(0);
  }

  /** The last entry of a log that no node has read. */
  public Coverage.Gap lastGap(Origin origin) {
    return gaps()
        .filter(one -> one.removal().origin().equals(origin))
        .map(Coverage::gap)
        .reduce(Coverage.Gap.NONE, Coverage.Gap::max);
  }

  private Stream<Coverage> gaps() {
    List<Coverage> known = withGaps;
    if (known == null) {
      known =
          coverage.values().stream()
              .flatMap(List::stream)
              .filter(one -> one.gap().version() > 0)
              .toList();
      withGaps = known;
    }
    return known.stream();
  }

  /** Whether a node is known to have read this version before a removal took it. */
  public boolean covers(Coverage.Removal removal, long version) {
    return coverage.getOrDefault(removal.recordName(), List.of()).stream()
        .anyMatch(
            one ->
                one.removal().equals(removal)
                    && one.gap().version() < version
                    && version <= one.upTo());
  }

  /**
   * The names of its records, in the order for publishing. The coverage comes last, because it
   * claims that the traces of its range exist, and so must not be published before them.
   */
  public List<String> names() {
    return Stream.concat(blocks.keySet().stream().sorted(), coverage.keySet().stream().sorted())
        .toList();
  }

  /** Only some of its records. */
  public Traces named(Predicate<String> wanted) {
    return new Traces(named(blocks, wanted), named(coverage, wanted));
  }

  private static <T> Map<String, T> named(Map<String, T> records, Predicate<String> wanted) {
    return records.entrySet().stream()
        .filter(one -> wanted.test(one.getKey()))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** The value of a record; empty if it has none with this name. */
  public byte[] encode(String name) {
    TraceBlock block = blocks.get(name);
    List<Coverage> ranges = coverage.get(name);
    return block != null ? block.encode() : ranges != null ? Coverage.encode(ranges) : new byte[0];
  }

  /** Reads records by their names. One has several values if nodes have written it at once. */
  public static Traces decode(Map<String, List<byte[]>> records) {
    Map<String, TraceBlock> blocks = new HashMap<>();
    Map<String, List<Coverage>> coverage = new HashMap<>();
    records.forEach(
        (name, values) -> {
          Stream<byte[]> filled = values.stream().filter(value -> value.length > 0);
          if (name.startsWith(Coverage.PREFIX)) {
            coverage.put(
                name, Coverage.merge(filled.flatMap(value -> Coverage.decode(value).stream())));
          } else {
            filled.forEach(value -> blocks.merge(name, TraceBlock.decode(value), TraceBlock::plus));
          }
        });
    coverage.values().removeIf(List::isEmpty);
    return new Traces(blocks, coverage);
  }
}
