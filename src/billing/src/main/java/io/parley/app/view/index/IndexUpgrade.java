package io.parley.app.view.index;

import io.parley.app.upgrade.Upgrade;
import io.parley.app.view.Fate;
import io.parley.app.view.Period;
import io.parley.app.view.index.PeriodRows.Span;
import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.trace.Coverage;
import io.parley.app.view.trace.Trace;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.EntryRef;
import io.parley.replica.Stamp;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Converts a view's index of release 1.0.0 or 1.1.0. {@link #commitOf} gives the data of its commit
 * today's shape, from which a {@link Build} is made, and {@link #run} then converts the rest. The
 * build's next commit stores all of it at once. An index that is still older fits no fingerprint,
 * and is built again.
 *
 * <p>Building again would not do for 1.0.0, whose index has the only knowledge of gone entries: a
 * document for each that a statement needed, counts in the spans, and the timestamps of the last
 * entries that went unread. This class hands that to {@link Tracing}, which replicates it.
 */
final class IndexUpgrade implements Upgrade {
  /** The {@link Keys#FORMAT} of 1.0.0. */
  private static final int FORMAT = 9;

  /** The letter that begins the term of each kind. The period's start follows it. */
  private static final Map<Character, Trace.Kind> TERMS =
      Map.of('O', Trace.Kind.UNSETTLED, 'W', Trace.Kind.ERASED, 'C', Trace.Kind.CREDIT);

  /**
   * A made-up log, whose only entry has version 1. A {@link Coverage} needs a log and a version,
   * but 1.0.0 has kept only the timestamp of the last unread entry of all logs.
   */
  private static final Origin ANY = new Origin("any", 1);

  /** Stands for all erasures before the upgrade. */
  private static final Coverage.Removal ERASURES = new Coverage.Removal(true, 0, ANY);

  /** Stands for all expiries before the upgrade. */
  private static final Coverage.Removal EXPIRIES = new Coverage.Removal(false, 0, ANY);

  private final Build build;
  private final RemovalSet removals;
  private final boolean keepsRows;

  /** The greatest timestamps of entries that were gone before they were read or traced. */
  private long unreadErased;

  private long unreadExpired;

  /**
   * @param keepsRows false if the index is about to be discarded
   */
  IndexUpgrade(Build build, RemovalSet removals, boolean keepsRows) {
    this.build = build;
    this.removals = removals;
    this.keepsRows = keepsRows;
  }

  /** The stored data of a commit in today's shape; empty for a new index. */
  static Map<String, String> commitOf(Map<String, String> stored, Recipe wanted) {
    Map<String, String> data = new HashMap<>(stored);
    // Releases 1.1.0 and 1.2.0 may have appended a word.
    data.computeIfPresent(CommitData.FINGERPRINT, (name, text) -> text.replace(" traced", ""));
    if (lacks(stored, CommitData.RECIPE)) {
      // The commit is assumed to have the wanted definition, which its fingerprint must confirm.
      Recipe recipe =
          new Recipe(FORMAT, wanted.definition(), wanted.defined(), wanted.zoneRules(), 0);
      Map.of(
              CommitData.RECIPE, recipe.write(),
              CommitData.REREADING, new Bytes.Writer(),
              CommitData.OBSERVATIONS, new Observations().encode(),
              // It has no space, no unpublished traces, no reported erasures and no gaps.
              CommitData.TRACING,
                  new Bytes.Writer().text("").natural(0).vector(VersionVector.EMPTY).natural(0),
              // It does not say where it has skipped entries. A period after all others is included
              // in every rereading, and its empty cursor makes that begin at the start of the log.
              CommitData.SKIPPED,
                  new Bytes.Writer().fixed(Long.MAX_VALUE).vector(VersionVector.EMPTY))
          .forEach((name, value) -> data.putIfAbsent(name, CommitData.text(value)));
    }
    return data;
  }

  private static boolean lacks(Map<String, String> stored, String name) {
    return !stored.isEmpty() && !stored.containsKey(name);
  }

  @Override
  public void run() {
    Map<String, String> stored = build.index.committed();
    if (lacks(stored, CommitData.TRACING)) {
      // The new shape is committed even if no row changes.
      build.upkeep.traced();
      if (build.view.period() != null && !removals.isEmpty()) {
        readUnread(CommitData.reader(stored, CommitData.PROGRESS));
        convertTraces();
      }
    }
    if (keepsRows && build.view.period() == null && lacks(stored, CommitData.KEEPS_VOIDS)) {
      reportLostVoids();
    }
  }

  /** Reads the two numbers that {@link PeriodState#decode} skips. */
  private void readUnread(Bytes.Reader progress) {
    var unusedCursor = progress.vector();
    Bytes.Reader state = new Bytes.Reader(progress.key().bytes());
    var unusedBounds = PeriodState.readBounds(state);
    unreadErased = state.natural();
    unreadExpired = state.natural();
  }

  /** Publishes the traces that are documents of the index, and deletes those. */
  private void convertTraces() {
    List<Span> spans = build.spans.all();
    Set<Long> periods = new TreeSet<>(build.settled.keySet());
    periods.addAll(build.corrected.keySet());
    spans.forEach(span -> periods.add(span.period()));
    for (long start : periods) {
      TERMS.forEach(
          (letter, kind) ->
              convertAll(
                  new Bytes.Writer().natural(letter).fixed(start).toKey(),
                  kind,
                  build.periodAt(start)));
    }
    // The traces now count the gone entries, so the old counts would count them twice. But a period
    // before the view's "since" had no documents to make traces from, and keeps its counts.
    build.spans.replaceAll(
        spans.stream()
            .map(one -> build.view.excludes(build.periodAt(one.period())) ? one : one.withoutGone())
            .toList());
    reportUnread(ERASURES, unreadErased);
    reportUnread(EXPIRIES, unreadExpired);
    build.share();
    build.upkeep.mayExpire();
  }

  /**
   * Reports the gone entries of a view without periods as unread, so that queries can warn; see
   * {@link ViewReader#mayCountVoided}. Releases up to 1.1.0 kept no trace of an expired void, so a
   * retry of the voided event may count. Nor did they record which entries were gone before they
   * were read, so any of them may have been.
   *
   * <p>No expiry is provably harmless. A stream that forbids corrections may have allowed them
   * once, and the record of an expiry replaces those of earlier ones, which may precede the view.
   *
   * <p>A node's ordinary coverage is of real logs, and does not merge with that of {@link #ANY}. So
   * a node that reports nothing here cannot close another node's gap.
   */
  private void reportLostVoids() {
    long expired = removals.expiries().latest(cell -> RemovalSet.Expiries.isOf(build.view, cell));
    // An erasure with a scope covers no entry of the log.
    long erased =
        removals.erasures().all().stream()
            .filter(one -> one.scope() == null)
            .filter(one -> one.stream() == null || build.view.reads(one.stream()))
            .mapToLong(one -> one.absence().time())
            .max()
            .orElse(0);
    if (expired > 0) {
      reportUnread(EXPIRIES, expired);
    }
    if (erased > 0) {
      reportUnread(ERASURES, erased);
    }
    build.share();
    // The next commit records this check, so that later expiries are not taken for earlier ones.
    build.upkeep.traced();
  }

  /** Converts the documents of one kind and period into traces, and deletes them. */
  private void convertAll(Key term, Trace.Kind kind, Period period) {
    int definition = Trace.Erased.hashOf(build.view.at(period));
    int[] moved = {0};
    build.index.read(
        snapshot -> {
          snapshot.forEachTrace(
              term,
              chunk -> {
                chunk.forEach(
                    content -> convert(new Bytes.Reader(content), kind, period, definition));
                moved[0] += chunk.size();
                build.share();
              });
          return true;
        });
    if (moved[0] > 0) {
      build.index.deleteAll(term);
      build.upkeep.written(0, moved[0]);
    }
  }

  /**
   * Converts one document of 1.0.0 into a trace. If there is no room, the entry counts as unread.
   */
  private void convert(Bytes.Reader in, Trace.Kind kind, Period period, int definition) {
    Stamp stamp = new Stamp(in.origin(), in.natural(), in.fixed());
    String stream = in.name();
    String site = in.text();
    Trace.Facts facts = new Trace.Facts(Fate.valueOf(in.name()), period.name(), stream, site);
    if (kind == Trace.Kind.ERASED) {
      facts = facts.with(new Trace.Erased((int) in.natural(), definition, in.natural()).encode());
    }
    if (!build.tracing.add(
        new Trace(kind, new EntryRef(stamp.origin(), stamp.version()), facts), 1)) {
      if (facts.fate() == Fate.ERASED) {
        unreadErased = Math.max(unreadErased, stamp.timestamp());
      } else {
        unreadExpired = Math.max(unreadExpired, stamp.timestamp());
      }
    }
  }

  /**
   * Reports the timestamp of the last entry that was gone before this node read it; 0 means none.
   * All nodes report the same range of {@link #ANY}, so their reports merge, and the earliest gap
   * stays. If n1 has missed entries up to 5 January and n2 up to the 20th, the cluster lacks only
   * those up to the 5th. If n3 has missed none, its report has no gap, and closes theirs.
   */
  private void reportUnread(Coverage.Removal removal, long timestamp) {
    Coverage.Gap gap = new Coverage.Gap(timestamp == 0 ? 0 : 1, timestamp);
    build.tracing.add(new Coverage(removal, gap, 1));
  }
}
