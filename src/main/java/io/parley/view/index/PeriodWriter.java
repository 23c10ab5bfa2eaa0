package io.parley.view.index;

import io.parley.crdt.VersionVector;
import io.parley.replica.ErasureCell;
import io.parley.view.Fate;
import io.parley.view.Fates;
import io.parley.view.Period;
import io.parley.view.ViewDefinition;
import io.parley.view.index.PeriodRows.Span;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Draft;
import io.parley.view.rows.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the spans and traces of a view's periods in one commit. Without periods it does nothing.
 */
final class PeriodWriter {
  private final ViewDefinition view;
  private final Keys keys;
  private final Draft draft;
  private final Map<Key, Span> spans = new HashMap<>();
  private final Map<Long, VersionVector> settled = new HashMap<>();
  private @Nullable Period last;

  PeriodWriter(ViewDefinition view, Keys keys, Draft draft) {
    this.view = view;
    this.keys = keys;
    this.draft = draft;
  }

  private long periodOf(ViewRow row) {
    if (last == null || !last.has(row.reading().time())) {
      last = view.periodAt(row.reading().time());
    }
    return last.start();
  }

  /** Where the row's position is listed in its period. */
  List<Key> listing(ViewRow row) {
    return view.period() == null
        ? List.of()
        : List.of(keys.inPeriod(periodOf(row), row.stamp().origin(), row.stamp().version()));
  }

  void count(ViewRow row, boolean added) {
    if (view.period() != null) {
      Fates change = Fates.of(row.status().fate(), added ? 1 : -1);
      change(Span.of(periodOf(row), row.stamp(), row.stream(), row.site(), change, Fates.NONE));
    }
  }

  private void change(Span span) {
    spans.merge(
        keys.span(span.period(), new Part(span.origin(), span.stream()), span.site()),
        span,
        Span::plus);
  }

  /** Takes note of a row that has left the view with this fate, unless a statement has read it. */
  void gone(ViewRow row, Fate fate) {
    if (view.period() != null && !row.ref().isCoveredBy(settled(periodOf(row)))) {
      Trace trace = Trace.of(row, fate);
      draft.insert(keys.traces(periodOf(row)).plus(Keys.of(row.stamp())), trace.encode());
      count(periodOf(row), trace, 1);
    }
  }

  void erased(ViewRow row, ErasureCell erasure) {
    gone(row, Fate.ERASED);
    // The erasure of a line's key hides the line without any trace.
    boolean hidesLine =
        erasure.entry() == null && Objects.equals(row.entryKey(), row.reading().key());
    if (view.period() != null && row.status() == ViewRow.Status.COUNTED && !hidesLine) {
      draft.insert(
          keys.erasedTraces(periodOf(row)).plus(Keys.of(row.stamp())),
          Trace.ofErased(row, erasure.absence().time()).encode());
    }
  }

  private void count(long period, Trace trace, int change) {
    change(
        Span.of(
            period,
            trace.stamp(),
            trace.stream(),
            trace.site(),
            Fates.NONE,
            Fates.of(trace.fate(), change)));
  }

  private VersionVector settled(long period) {
    return settled.computeIfAbsent(
        period,
        start -> {
          byte[] stored = draft.get(keys.settled(start));
          return stored == null ? VersionVector.EMPTY : new Bytes.Reader(stored).vector();
        });
  }

  void settle(Period period, VersionVector cursor) {
    draft.put(keys.settled(period.start()), new Bytes.Writer().vector(cursor).toBytes());
  }

  void forget(Period period, List<Trace> traces) {
    Key prefix = keys.traces(period.start());
    draft.load(traces.stream().map(one -> prefix.plus(Keys.of(one.stamp()))).toList());
    for (Trace trace : traces) {
      Key key = prefix.plus(Keys.of(trace.stamp()));
      if (draft.get(key) != null) {
        draft.delete(key);
        count(period.start(), trace, -1);
      }
    }
  }

  void finish() {
    draft.load(spans.keySet());
    spans.forEach(
        (key, change) -> {
          byte[] content = draft.get(key);
          Span span = content == null ? change : change.plus(Span.decode(content));
          draft.put(key, span.fates().equals(Fates.NONE) ? null : span.encode());
        });
  }
}
