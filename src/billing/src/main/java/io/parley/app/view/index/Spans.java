package io.parley.app.view.index;

import io.parley.app.view.Fates;
import io.parley.app.view.Period;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.trace.Trace;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.VersionVector;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The {@link Span}s of a build's rows or of its traces, by period. They give a period's counts
 * without reading the index. Thread-safe.
 */
final class Spans {
  private static final Comparator<Span.Name> SPAN_ORDER =
      Comparator.comparing(Span.Name::origin)
          .thenComparing(Span.Name::stream)
          .thenComparing(Span.Name::site, Comparator.nullsFirst(Comparator.naturalOrder()));

  private final NavigableMap<Long, Map<Span.Name, Span>> spans = new TreeMap<>();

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

    List<Span> covered =
        of(period).stream().filter(one -> one.last() <= upTo.get(one.origin())).toList();
    covered.forEach(one -> spansOf(period).remove(one.name()));
    change(covered.stream().map(Span::joined).toList());
  }

  /**
   * Assigns the change of one row in a settled period to the span that counts the row. That is
   * either the span of its stream and site, or the one into which {@link #settle} has joined that.
   */
  synchronized Span placed(Span change) {

    Map<Span.Name, Span> its = spansOf(change.period());
    Span own = its.get(change.name());
    Span joined = its.get(change.joined().name());
    // After a span was joined, later rows may begin a new one of the same name. A row from before
    // that span's first version is therefore counted in the joined one, if that reaches it.
    boolean isOwn = own != null && own.first() <= change.first();
    return isOwn || joined == null || joined.last() < change.first() ? change : change.joined();
  }

  private Map<Span.Name, Span> spansOf(long period) {
    return spans.computeIfAbsent(period, first -> new TreeMap<>(SPAN_ORDER));
  }

  synchronized void replaceAll(Collection<Span> others) {
    spans.clear();
    change(others);
  }

  /** The earliest period first. */
  synchronized List<Span> all() {
    return spans.values().stream().flatMap(its -> its.values().stream()).toList();
  }

  synchronized List<Span> of(long period) {
    return List.copyOf(spans.getOrDefault(period, Map.of()).values());
  }

  /** The spans of the traces that a period's account counts. Their timestamps are 0. */
  static Spans ofTraces(Traces traces, ViewDefinition view) {
    Map<String, Period> periods = new HashMap<>();
    Spans spans = new Spans();
    Stream.of(Trace.Kind.UNSETTLED, Trace.Kind.CREDIT)
        .flatMap(traces::groups)
        .forEach(
            group -> {
              Trace.Facts facts = group.facts();
              long start = periods.computeIfAbsent(facts.period(), view::periodNamed).start();
              Fates gone = Fates.of(facts.fate(), group.count());
              spans.change(
                  List.of(
                      new Span(
                          start,
                          group.origin(),
                          facts.stream(),
                          facts.site(),
                          Fates.NONE,
                          gone,
                          group.first(),
                          group.last(),
                          0,
                          0)));
            });
    return spans;
  }
}
