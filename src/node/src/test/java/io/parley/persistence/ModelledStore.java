package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.merkle.SetHash;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Absence;
import io.parley.replica.ArchivedRange;
import io.parley.replica.Attachment;
import io.parley.replica.BodyChange;
import io.parley.replica.Changes;
import io.parley.replica.CheckpointCells;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogStart;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.Pruning;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.StreamPattern;
import io.parley.replica.Usage;
import io.parley.tlog.Tile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Writes the same commits to a database and to a {@link MemoryStore}, and compares their reads. */
final class ModelledStore {
  static final List<String> STREAMS = List.of("default", "orders", "audit");
  static final long ALL_BYTES = Long.MAX_VALUE;
  static final Absence ERASED = new Absence(Absence.Cause.ERASED, 7, "Kündigung");
  static final Absence EXPIRED = new Absence(Absence.Cause.EXPIRED, 8, null);

  final MemoryStore model = new MemoryStore();
  final Random random = new Random(1);
  JpaStore store;

  /** Each entry as it was written, whether or not the stores have it. */
  private final Map<Origin, List<Entry>> originals = new HashMap<>();

  private final TreeMap<Origin, OriginState> states = new TreeMap<>();
  private final List<Entry> entries = new ArrayList<>();
  private final Map<String, Attachment> attachments = new LinkedHashMap<>();
  private long time;

  ReplicaState state() {
    return new ReplicaState(states.firstKey(), states);
  }

  List<Entry> originals(Origin origin) {
    return originals.computeIfAbsent(origin, same -> new ArrayList<>());
  }

  List<Entry> stored(Origin origin) {
    return model.entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, ALL_BYTES);
  }

  /** Runs of random streams, with gaps between the versions. */
  private Entry next(Origin origin) {
    List<Entry> log = originals(origin);
    Entry last = log.isEmpty() ? null : log.get(log.size() - 1);
    String stream = last == null || random.nextInt(4) == 0 ? any(STREAMS) : last.stream();
    time += 2;
    Identity identity =
        any(Arrays.asList(null, null, Identity.of("id" + time), Identity.of("till", time)));
    var attributes = new EntryAttributes(any(Arrays.asList(null, "k0", "k1")), identity, null);
    Stamp stamp =
        new Stamp(origin, (last == null ? 0 : last.version()) + 1 + random.nextInt(2), time);
    Entry entry =
        new NewEntry(stream, "a/b", new byte[any(List.of(0, 9, 900))], attributes)
            .at(stamp, log.size(), new byte[Entry.SALT_BYTES]);
    log.add(entry);
    return entry;
  }

  <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  ModelledStore append(Origin origin, int count) {
    return append(origin, count, entry -> entry);
  }

  ModelledStore append(Origin origin, int count, Function<Entry, Entry> received) {
    for (int i = 0; i < count; i++) {
      Entry entry = received.apply(next(origin));
      OriginState was = of(origin);
      entries.add(entry);
      put(
          origin,
          entry.version(),
          entry.timestamp(),
          was.log().append(entry.leaf()),
          was.pruning());
    }
    return this;
  }

  ModelledStore change(Entry entry) {
    attachments.put(entry.stamp().toString(), new BodyChange(entry));
    return this;
  }

  /** Beyond the end of the log, this is a jump. */
  ModelledStore cut(Origin origin, int size) {
    return cut(origin, size, null);
  }

  ModelledStore cut(Origin origin, int size, ArchivedRange archived) {
    while (originals(origin).size() < size) {
      next(origin);
    }
    LogStart start =
        LogStart.after(null, originals(origin).stream().limit(size).map(EntrySummary::of).toList())
            .with(archived);
    OriginState was = of(origin);
    attachments.put(start.key(), start);
    put(
        origin,
        was.version(),
        was.timestamp(),
        size > was.log().size() ? start.frontier() : was.log(),
        new Pruning(size, start.version(), 0, 0, 0, 0, time));
    return this;
  }

  private OriginState of(Origin origin) {
    return states.getOrDefault(
        origin, new OriginState(origin, 0, 0, Frontier.EMPTY, SetHash.empty(), Usage.NONE));
  }

  private void put(Origin origin, long version, long timestamp, Frontier log, Pruning pruning) {
    states.put(
        origin,
        new OriginState(origin, version, timestamp, log, SetHash.empty(), Usage.NONE, pruning));
  }

  /** Takes the staged changes, and writes them to the model only. */
  Changes take() {
    Changes changes =
        new Changes(
            states.firstKey(),
            List.copyOf(states.values()),
            entries,
            List.of(),
            List.of(),
            List.copyOf(attachments.values()),
            CheckpointCells.EMPTY,
            CheckpointCells.EMPTY);
    entries.clear();
    attachments.clear();
    model.write(changes);
    return changes;
  }

  void commit() {
    store.write(take());
  }

  void check() {
    List<Entry> all =
        states.keySet().stream()
            .flatMap(origin -> stored(origin).stream())
            .sorted(Comparator.comparing(LogPosition::of))
            .toList();
    states.values().forEach(this::checkOrigin);
    checkLists(all, EntryFilter.ALL);
    checkLists(all, filter());
    checkIndex(all);
    checkErasable(all);
    assertEquals(List.of(), store.suspects().take());
  }

  private EntryFilter filter() {
    return new EntryFilter(
            List.of(),
            any(Arrays.asList(null, "k0")),
            any(List.of(0L, random.nextLong(time))),
            any(List.of(Long.MAX_VALUE, time - 99)))
        .inStreams(List.of(new StreamPattern(any(STREAMS)), new StreamPattern(any(STREAMS))));
  }

  private void checkOrigin(OriginState state) {
    Origin origin = state.origin();
    long end = state.version();
    assertEquals(model.start(origin), store.start(origin));
    for (long after :
        new long[] {0, Math.min(end, state.pruning().cutVersion()), random.nextLong(end + 1)}) {
      long upTo = any(List.of(end, random.nextLong(after, end + 1)));
      int max = any(List.of(1, 40, 9999));
      long bytes = any(List.of(5000L, ALL_BYTES));
      EntryFilter filter = filter();
      same(
          model.entries(origin, after, upTo, max, bytes),
          store.entries(origin, after, upTo, max, bytes));
      assertEquals(
          model.cells(origin, after, upTo, max, bytes),
          store.cells(origin, after, upTo, max, bytes));
      same(
          model.index().entries(filter, origin, after, upTo, max, bytes),
          store.index().entries(filter, origin, after, upTo, max, bytes));
      for (String stream : Arrays.asList(null, any(STREAMS), "unknown")) {
        assertEquals(
            model.summaries(origin, stream, after, upTo, max),
            store.summaries(origin, stream, after, upTo, max));
      }
    }
    stored(origin).stream()
        .limit(1)
        .forEach(first -> assertTrue(store.earliest(origin, 0) <= first.timestamp()));
    if (state.log().size() >= Tile.WIDTH) {
      Tile top = new Tile(1, 0, (int) (state.log().size() / Tile.WIDTH));
      assertEquals(
          new MemoryTiles(model).read(origin, top),
          new JpaLogTiles(store.reads(), store.origins()).read(origin, top));
    }
  }

  private void checkLists(List<Entry> all, EntryFilter filter) {
    LogReader log = new LogReader(store);
    List<Entry> selected = all.stream().filter(filter::matches).toList();
    LogPosition at = new LogPosition(random.nextLong(time) | 1, states.firstKey(), 0);
    same(
        selected.stream().filter(one -> one.timestamp() > at.timestamp()).limit(30).toList(),
        log.page(state(), filter, Optional.of(at), 30, ALL_BYTES).entries());
    same(
        selected.stream()
            .filter(one -> one.timestamp() < at.timestamp())
            .sorted(Comparator.comparing(LogPosition::of).reversed())
            .limit(30)
            .toList(),
        log.latest(state(), filter, Optional.of(at), 30, ALL_BYTES).entries());
    same(selected, log.page(state(), filter, Optional.empty(), 9999, ALL_BYTES).entries());
    assertEquals(selected.size(), log.countAfter(state(), filter, VersionVector.EMPTY));
  }

  private void checkIndex(List<Entry> all) {
    SortedMap<String, LogIndex.StreamSummary> totals = new TreeMap<>(model.index().streams());
    // The contract leaves the first timestamp of an empty stream open.
    totals.replaceAll(
        (name, of) ->
            of.entries() > 0 ? of : new LogIndex.StreamSummary(0, 0, of.last(), of.last()));
    assertEquals(totals, store.index().streams());
    assertEquals(totals.keySet(), store.streamNames());
    checkLookup();
    assertEquals(all.size(), storedEntries());
  }

  /** Also asks for the identities of cut entries. */
  void checkLookup() {
    assertEquals(model.index().locate(identities()), store.index().locate(identities()));
    for (String key : List.of("k0", "k1")) {
      assertEquals(
          states.keySet().stream()
              .flatMap(origin -> stored(origin).stream())
              .filter(one -> key.equals(one.attributes().key()))
              .count(),
          withKey(key));
    }
  }

  Set<Hash> identities() {
    return originals.values().stream()
        .flatMap(List::stream)
        .map(one -> one.header().identity())
        .filter(Objects::nonNull)
        .collect(Collectors.toSet());
  }

  /** Reads only the index. */
  long withKey(String key) {
    return new LogReader(store)
        .countAfter(
            state(), new EntryFilter(List.of(), key, 0, Long.MAX_VALUE), VersionVector.EMPTY);
  }

  /** Changes bodies at random, and may cut and append. */
  ModelledStore anything(Origin origin) {
    List<Entry> stored = stored(origin);
    String stream = any(STREAMS);
    stored.stream()
        .limit(random.nextInt(300))
        .filter(one -> one.stream().equals(stream))
        .forEach(one -> change(one.without(EXPIRED)));
    for (int i = random.nextInt(8); i > 0 && !stored.isEmpty(); i--) {
      Entry entry = originals(origin).get((int) any(stored).sequence());
      change(random.nextBoolean() ? entry : entry.without(ERASED));
    }
    if (random.nextInt(stored.size() < LogStart.BLOCK ? 6 : 2) == 0) {
      cut(origin, (int) model.firstSequence(origin) + LogStart.BLOCK);
    }
    return append(
        origin, any(List.of(0, 3, 200)), one -> random.nextInt(5) == 0 ? one.without(ERASED) : one);
  }

  private void checkErasable(List<Entry> all) {
    Stamp stamp =
        new Stamp(states.firstKey(), 1, any(List.of(time + 1, 1 + random.nextLong(time))));
    Entry entry = any(all.isEmpty() ? originals(states.firstKey()) : all);
    for (ErasureCell erasure :
        List.of(
            new ErasureCell(
                stamp,
                "asked",
                null,
                ErasureCell.hashOf("k0"),
                any(Arrays.asList(null, null, "orders")),
                List.of(any(STREAMS)),
                null),
            new ErasureCell(
                stamp, "asked", null, ErasureCell.hashOf("k0"), null, List.of("*"), null),
            new ErasureCell(
                stamp, "asked", null, ErasureCell.hashOf("k0"), null, List.of("orders.*"), null),
            new ErasureCell(
                stamp, "asked", null, entry.digest(), null, List.of(), EntryRef.of(entry)))) {
      List<EntrySummary> wanted = model.erasable(erasure, 9999);
      assertEquals(Set.copyOf(wanted), Set.copyOf(store.erasable(erasure, 9999)));
      assertEquals(Math.min(7, wanted.size()), store.erasable(erasure, 7).size());
    }
  }

  private int storedEntries() {
    return store
        .reads()
        .read("entries", em -> em.unwrap(Session.class).doReturningWork(StoredEntries::sizes))
        .size();
  }

  long rows(String table) {
    return store
        .reads()
        .read(
            "a count",
            em ->
                Statements.query(em, "select count(*) from parley_" + table, row -> row.getLong(1))
                    .get(0));
  }

  /** Unlike {@link Entry#equals}, this compares absences. */
  static void same(List<Entry> expected, List<Entry> actual) {
    assertEquals(
        expected.stream().map(EntrySummary::of).toList(),
        actual.stream().map(EntrySummary::of).toList());
  }
}
