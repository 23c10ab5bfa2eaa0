package io.parley.app.view.index;

import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.columns.ViewIndex;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.index.RemovalSet.Erasures;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.LogHead;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A view's index, and what is known beside its documents. That is kept in memory and in the data of
 * each commit. After any failure, both are read again from the last commit.
 */
final class Build {
  private static final String FINGERPRINT = "fingerprint";
  private static final String LOGS = "logs";
  private static final String PURGED = "purged";
  private static final String PROGRESS = "progress";
  private static final String OBSERVATIONS = "observations";

  private static final Comparator<Span.Name> SPAN_ORDER =
      Comparator.comparing(Span.Name::origin)
          .thenComparing(Span.Name::stream)
          .thenComparing(Span.Name::site, Comparator.nullsFirst(Comparator.naturalOrder()));

  /** A change of any of these outdates what was read. */
  record Basis(long generation, long narrowed, int zoneRules) {}

  final ViewIndex index;
  final Basis basis;
  final ViewDefinition view;
  final PendingRemovals removals;
  final Upkeep upkeep;
  final Observations observations = new Observations();
  final Map<Part, Counts> counts = new ConcurrentHashMap<>();

  /** By a period's start, the cursor of its last statement that the rows follow. */
  final Map<Long, VersionVector> settled = new TreeMap<>();

  /** By a period's start, the last corrections that have voided rows of it. */
  final Map<Long, VersionVector> corrected = new ConcurrentHashMap<>();

  /** Whether it has ever read a correction. */
  volatile boolean hasCorrections;

  volatile VersionVector cursor = VersionVector.EMPTY;
  volatile PeriodState state;

  /** The erasures that cover no row. Nothing may read the build while it is null. */
  volatile @Nullable Erasures hidden;

  private final Key fingerprint;
  private final NavigableMap<Long, Map<Span.Name, Span>> spans = new TreeMap<>();
  private final NavigableMap<Long, Period> periods = new TreeMap<>();
  private boolean hasNewTraces;

  /**
   * @param view has the bounds that apply if the build is empty
   * @param erasures all that there are
   */
  Build(ViewIndex index, Key fingerprint, Basis basis, ViewDefinition view, Erasures erasures) {
    this.index = index;
    this.fingerprint = fingerprint;
    this.basis = basis;
    this.state = PeriodState.initial(view.closed());
    Map<String, String> data = index.committed();
    if (!data.isEmpty()) {
      read(reader(data, PROGRESS));
    }
    if (data.containsKey(OBSERVATIONS)) {
      observations.restore(reader(data, OBSERVATIONS));
    }
    Erasures purged =
        Long.toString(erasures.hash).equals(data.get(PURGED)) ? erasures : Erasures.NONE;
    this.removals = new PendingRemovals(index, purged);
    this.upkeep = new Upkeep(index, cursor, purged);
    this.view = view.with(state.bounds());
  }

  /** Whether a commit was made with this fingerprint, and from logs that these ones continue. */
  static boolean fits(Map<String, String> data, Key fingerprint, ReplicaState logs) {
    if (!fingerprint.toString().equals(data.get(FINGERPRINT))) {
      return false;
    }
    for (Bytes.Reader in = reader(data, LOGS); in.hasMore(); ) {
      OriginState now = logs.of(in.origin());
      long version = in.natural();
      long size = in.natural();
      Hash root = Hash.of(in.key().bytes());
      if (now.version() < version
          || now.log().size() < size
          || (now.log().size() == size && !now.log().root().equals(root))) {
        return false;
      }
    }
    return true;
  }

  private static Bytes.Reader reader(Map<String, String> data, String name) {
    return new Bytes.Reader(Base64.getDecoder().decode(Objects.requireNonNull(data.get(name))));
  }

  private static String text(Bytes.Writer out) {
    return Base64.getEncoder().encodeToString(out.toBytes());
  }

  /**
   * The data of a commit.
   *
   * @param purged the erasures of which its files hold nothing
   */
  Map<String, String> data(ReplicaState logs, Erasures purged) {
    Bytes.Writer heads = new Bytes.Writer();
    cursor
        .asMap()
        .forEach(
            (origin, version) -> {
              LogHead head = logs.of(origin).head();
              heads.origin(origin).natural(version).natural(head.size()).bytes(head.root().bytes());
            });
    return Map.of(
        FINGERPRINT,
        fingerprint.toString(),
        LOGS,
        text(heads),
        OBSERVATIONS,
        text(observations.encode()),
        PURGED,
        Long.toString(purged.hash),
        PROGRESS,
        text(progress()));
  }

  private Bytes.Writer progress() {
    Bytes.Writer out = new Bytes.Writer().vector(cursor).bytes(state.encode());
    out.natural(counts.size());
    counts.forEach((part, its) -> part.write(out).bytes(its.encode()));
    out.natural(settled.size());
    settled.forEach((period, upTo) -> out.fixed(period).vector(upTo));
    out.natural(hasCorrections ? 1 : 0).natural(corrected.size());
    corrected.forEach((period, upTo) -> out.fixed(period).vector(upTo));
    spans().forEach(span -> out.bytes(span.encode()));
    return out;
  }

  private void read(Bytes.Reader in) {
    cursor = in.vector();
    state = PeriodState.decode(in.key().bytes());
    for (int left = in.count(); left > 0; left--) {
      counts.put(Part.read(in), Counts.decode(in.key().bytes()));
    }
    for (int left = in.count(); left > 0; left--) {
      settled.put(in.fixed(), in.vector());
    }
    hasCorrections = in.count() == 1;
    for (int left = in.count(); left > 0; left--) {
      corrected.put(in.fixed(), in.vector());
    }
    while (in.hasMore()) {
      change(List.of(Span.decode(in.key().bytes())));
    }
  }

  /**
   * Removes rows of about this weight that the pending erasures and expiries cover.
   *
   * @param unguarded see {@link Indexer.Source#unguarded}
   */
  void remove(int weight, long unguarded, Upkeep.Data data) {
    Collection<PendingRemovals.Removal> removed = removals.next(weight);
    RowWriter writer = new RowWriter(this);
    writer.remove(removed, unguarded);
    writer.finish();
    if (removed.stream().anyMatch(one -> one.erasure() == null)) {
      upkeep.expired();
    }
    // After a crash, the log could not tell the periods of these entries again.
    hasNewTraces |= view.period() != null && !removed.isEmpty();
    if (hasNewTraces && removals.isEmpty()) {
      upkeep.flush(cursor, data);
      hasNewTraces = false;
    }
  }

  /** As {@link ViewDefinition#periodAt}, which is too slow for each row. For the writing thread. */
  Period periodAt(long time) {
    Map.Entry<Long, Period> known = periods.floorEntry(time);
    if (known != null && known.getValue().has(time)) {
      return known.getValue();
    }
    Period period = view.periodAt(time);
    periods.put(period.start(), period);
    return period;
  }

  void corrected(long period, Stamp correction) {
    corrected.merge(
        period,
        VersionVector.of(Map.of(correction.origin(), correction.version())),
        VersionVector::merge);
  }

  synchronized void change(Collection<Span> changes) {
    for (Span change : changes) {
      Map<Span.Name, Span> its = spansOf(change.period());
      if (its.merge(change.name(), change, Span::plus).fates().equals(Fates.NONE)) {
        its.remove(change.name());
      }
    }
  }

  /**
   * Takes note of a period's statement. The spans that it covers are joined by origin, so that
   * closed periods take no room for each stream and site.
   */
  synchronized void settle(long period, VersionVector upTo) {
    settled.put(period, upTo);
    List<Span> covered =
        spans(period).stream().filter(one -> one.last() <= upTo.get(one.origin())).toList();
    covered.forEach(one -> spansOf(period).remove(one.name()));
    change(covered.stream().map(Span::joined).toList());
  }

  /** The change of one row or trace, under the name of the span that counts it. */
  synchronized Span placed(Span change) {
    if (!settled.containsKey(change.period())) {
      return change;
    }
    Map<Span.Name, Span> its = spansOf(change.period());
    Span own = its.get(change.name());
    Span joined = its.get(change.joined().name());
    // A span that has begun again after it was joined has only later rows.
    boolean isOwn = own != null && own.first() <= change.first();
    return isOwn || joined == null || joined.last() < change.first() ? change : change.joined();
  }

  private Map<Span.Name, Span> spansOf(long period) {
    return spans.computeIfAbsent(period, first -> new TreeMap<>(SPAN_ORDER));
  }

  /** The earliest period first. */
  synchronized List<Span> spans() {
    return spans.values().stream().flatMap(its -> its.values().stream()).toList();
  }

  synchronized List<Span> spans(long period) {
    return List.copyOf(spans.getOrDefault(period, Map.of()).values());
  }

  Counts counts(Predicate<String> streams) {
    return counts.entrySet().stream()
        .filter(part -> streams.test(part.getKey().stream()))
        .map(Map.Entry::getValue)
        .reduce(Counts.NONE, Counts::plus);
  }
}
