package io.parley.app.view.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.view.Versions;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.query.QueryParser;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.app.view.query.TotalsQuery;
import io.parley.app.view.trace.TraceReplica;
import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.merkle.Frontier;
import io.parley.merkle.SetHash;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Identity;
import io.parley.replica.JsonEntries;
import io.parley.replica.LogIndex;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.Usage;
import io.parley.segment.MemoryPages;
import io.parley.segment.Segments;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Feeds an indexer with entries that are made as they are read, so that tests can have many. */
final class GeneratedLog {
  static final Origin ORIGIN = new Origin("a", 1);
  private static final long START = 1_800_000_000_000_000L;

  /** What an entry holds. */
  record Event(String id, String key, String json) {}

  final MemoryPages pages = new MemoryPages();
  private ViewDefinition view;
  private final LongFunction<Event> events;
  private RemovalSet removals = new RemovalSet(RemovalSet.Erasures.NONE, RemovalSet.Expiries.NONE);
  private ReplicaState state;
  Indexer indexer;
  ViewReader.ClosedPeriods closed = ViewReader.ClosedPeriods.NONE;
  LongFunction<String> streams = sequence -> "s";
  Runnable meanwhile = () -> {};
  long defined;
  long entriesRead;
  long nanosReading;

  GeneratedLog(String definition, LongFunction<Event> events) {
    this.view = ViewDefinition.parse(definition.replace('\'', '"'));
    this.events = events;
    restart();
  }

  void restart() {
    restart(new Segments(pages));
  }

  void restart(Segments segments) {
    LogIndex log = new MemoryStore().index();
    TraceReplica traces = new TraceReplica();
    indexer =
        new Indexer(
            "v",
            defined,
            view,
            new IndexSource(
                new Directory(segments),
                log,
                (filter, origin, after, upTo, max) -> entries(after, Math.min(upTo, after + max)),
                () -> 0,
                generation -> true,
                () -> state,
                () -> {
                  meanwhile.run();
                  return removals;
                },
                space -> traces,
                name -> 0));
  }

  void change(String definition, String from) {
    view = Versions.changed(view, ViewDefinition.parse(definition.replace('\'', '"')), from);
    indexer.retire();
    indexer = indexer.followedBy(0, view);
    entriesRead = 0;
  }

  /** Does only the work that a query up to this time needs. */
  ViewReader readBefore(long until) {
    while (indexer.step(state.version(), Tolerance.before(until)) == Indexer.Step.MORE) {
      // The next rows.
    }
    return indexer.reader(state.version(), until).orElseThrow();
  }

  private List<Entry> entries(long after, long upTo) {
    long start = System.nanoTime();
    List<Entry> entries = LongStream.range(after, upTo).mapToObj(this::entry).toList();
    entriesRead += entries.size();
    nanosReading += System.nanoTime() - start;
    return entries;
  }

  Entry entry(long sequence) {
    Event event = events.apply(sequence);
    byte[] payload = event.json().replace('\'', '"').getBytes(UTF_8);
    var attributes = new EntryAttributes(event.key(), Identity.of(event.id()), null);
    Stamp stamp = new Stamp(ORIGIN, sequence + 1, START + 30 * sequence);
    return JsonEntries.of(stamp, streams.apply(sequence), attributes, payload);
  }

  void erase(String key) {
    List<ErasureCell> all = new ArrayList<>(removals.erasures().all());
    Stamp stamp = new Stamp(ORIGIN, state.version(ORIGIN) + 1, 2 * START + all.size());
    ErasureCell erasure =
        new ErasureCell(stamp, "asked", null, ErasureCell.hashOf(key), null, List.of(), null);
    all.add(erasure);
    removals = new RemovalSet(new RemovalSet.Erasures(all), removals.expiries());
  }

  /** Expires the first entries of the stream {@code s}. */
  void expire(long count) {
    Stamp stamp = new Stamp(ORIGIN, state.version(ORIGIN) + 1, 2 * START);
    ExpiryCell expiry = new ExpiryCell(stamp, "s", new EntryRef(ORIGIN, count), null);
    removals = new RemovalSet(removals.erasures(), new RemovalSet.Expiries(List.of(expiry)));
  }

  /** Hides the rows that are erased or expired, and leaves the segments alone. */
  void hide() {
    while (indexer.step(state.version(), Tolerance.NONE) == Indexer.Step.MORE) {
      // The next rows.
    }
  }

  boolean maintain(boolean endsRound) {
    indexer.maintain(endsRound);
    return indexer.compact();
  }

  boolean isPurged() {
    return indexer.hasPurged(removals.erasures());
  }

  /** Lets the log have so many entries, and does all the work that is then due. */
  ViewReader readUpTo(long size) {
    OriginState origin =
        new OriginState(ORIGIN, size, 0, Frontier.empty(), SetHash.empty(), Usage.NONE);
    state = new ReplicaState(ORIGIN, Map.of(ORIGIN, origin));
    for (boolean more = true; more; ) {
      Indexer.Step step = indexer.step(state.version(), Tolerance.NONE);
      more = maintain(step != Indexer.Step.MORE) || step == Indexer.Step.MORE;
    }
    return indexer.reader(state.version()).orElseThrow();
  }

  /** Reads all pages. */
  List<Total> totals(ViewReader reader, String query, int limit) {
    Map<String, List<String>> parameters = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      parameters.put(
          pair.substring(0, pair.indexOf('=')), List.of(pair.substring(pair.indexOf('=') + 1)));
    }
    TotalsQuery parsed = new QueryParser(view, parameters, Slice.ALL).totals(EntryFilter.ALL);
    List<Total> all = new ArrayList<>();
    String after = null;
    do {
      ResultPage<Total> page = reader.totals(parsed, closed, after, limit);
      all.addAll(page.items());
      after = page.next();
    } while (after != null);
    return all;
  }
}
