package io.parley.persistence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Frontier;
import io.parley.merkle.Hash;
import io.parley.persistence.log.StoredEntries;
import io.parley.persistence.log.TileRow;
import io.parley.persistence.lookup.LookupKeeper;
import io.parley.persistence.query.LogPage;
import io.parley.persistence.query.LogPosition;
import io.parley.persistence.query.LogReader;
import io.parley.persistence.schema.Migration;
import io.parley.persistence.transaction.Transactions;
import io.parley.replica.Changes;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LogIndex.Location;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.Restamping;
import io.parley.replica.Stamp;
import io.parley.replica.StoreException;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Producer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the index and the filtered lists with a search through all entries. */
class LogIndexTest {
  private static final List<Origin> ORIGINS =
      List.of(new Origin("a", 1), new Origin("b", 1), new Origin("c", 1));
  private static final Origin A = ORIGINS.get(0);
  private static final List<String> STREAMS =
      List.of("default", "orders", "orders.berlin", "orders.paris", "audit.berlin", "a.b.c");
  private static final List<String> PATTERNS =
      List.of("default", "orders", "orders.*", "*.berlin", "*", "a.**", "*.**", "rare.*", "none");
  private static final List<String> SOURCES = List.of("till-1", "till-2", "till-ä");

  @TempDir Path folder;
  private final Random random = new Random(1);
  private final List<Entry> all = new ArrayList<>();
  private final Set<Entry> expired = new HashSet<>();
  private final TreeMap<Origin, OriginState> states = new TreeMap<>();
  private Address address;
  private Database database;
  private JpaStore store;

  /** A new, empty database. */
  Address address() throws SQLException {
    return Address.h2(folder);
  }

  @BeforeEach
  void open() throws SQLException {
    address = address();
    database = Database.at(address);
    store = database.store();
    store.load();
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void everyReadAgreesWithTheModelAlsoAfterARestart() {
    check(3);
    fill(60);
    check(120);
    restart();
    fill(5);
    check(15);
  }

  @Test
  void aSourcesNumbersAreAlsoKeptForEachWriter() {
    for (int commit = 0; commit < 2; commit++) {
      long before = 2L * commit;
      write(A, 2, i -> numbered("orders", "ann", before + i + 1));
      write(A, 1, i -> numbered("a.b.c", "bob", before + 7));
    }
    String ann = Producer.id("till", "ann");
    assertEquals(
        Set.of(new Producer(ann, "orders"), new Producer(Producer.id("till", "bob"), "a.b.c")),
        Set.copyOf(store.index().producers("till")));
    assertEquals(
        List.of(new LogIndex.SequenceRange(1, 4)),
        store.index().sequences(Producer.source(ann), 9));
    assertEquals(List.of(), store.index().sequences(Producer.source(Producer.id("till", null)), 9));
    assertTrue(store.index().hasSequence("till", 9));
  }

  private static NewEntry numbered(String stream, String writer, long number) {
    return new NewEntry(
        stream, "a/b", new byte[1], new EntryAttributes(null, Identity.of("till", number), writer));
  }

  @Test
  void readersStopAtTheirState() {
    fill(10);
    ReplicaState earlier = state();
    fill(10);
    for (int i = 0; i < 20; i++) {
      checkReads(earlier, filter());
    }
  }

  @Test
  void aReaderMissesNothingWhileRunsAreClosed() {
    write(A, 1, i -> entry("orders", null, null));
    AtomicReference<ReplicaState> published = new AtomicReference<>(state());
    var writing =
        CompletableFuture.runAsync(
            () -> {
              for (int commit = 1; commit < 400; commit++) {
                String stream = commit % 2 == 0 ? "orders" : "default";
                write(A, 1, i -> entry(stream, null, null));
                published.set(state());
              }
            });
    do {
      ReplicaState state = published.get();
      assertEquals(
          (state.entries() + 1) / 2,
          new LogReader(store).countAfter(state, inStream("orders"), VersionVector.EMPTY));
    } while (!writing.isDone());
    writing.join();
  }

  @Test
  void aDenseStretchIsFoundBehindALongGap() {
    write(A, 9000, i -> entry(i % 2 == 0 ? "orders" : "default", "k" + i % 2, null));
    write(A, 2000, i -> entry("default", null, null));
    for (int i = 0; i < 3; i++) {
      for (EntryFilter filter :
          List.of(inStream("orders"), new EntryFilter(List.of(), "k1", 0, Long.MAX_VALUE))) {
        checkReads(state(), filter);
        assertEquals(4500, new LogReader(store).countAfter(state(), filter, VersionVector.EMPTY));
      }
    }
  }

  @Test
  void plainEntriesAddNoRows() throws SQLException {
    for (int i = 0; i < 6; i++) {
      write(A, 3, n -> entry("default", null, null));
      store.load();
    }
    assertEquals(
        List.of(1L, 1L, 0L, 0L),
        List.of(rows("stream"), rows("stream_run"), rows("changed_entry"), rows("segment_page")));
  }

  @Test
  void rangesAreMergedUpToTheGreatestSequence() throws SQLException {
    long max = Long.MAX_VALUE;
    for (long sequence : new long[] {5, 1, 2, max, 4, max - 1, 3, 3, max, 6}) {
      write(A, 1, i -> entry("orders", null, Identity.of(SOURCES.get(0), sequence)));
      check(0);
    }
    // Two ranges each for the source, its writer and its stream, and the marker of producers.
    assertEquals(7, rows("source_range"));
  }

  @Test
  void manyCopiesOfOneIdentityAreAllFound() {
    write(A, 40, i -> entry("orders", null, Identity.of("same")));
    check(0);
  }

  @Test
  void onlyOldStableIdsWithOneEntryExpire() {
    for (int round = 0; round < 4; round++) {
      fill(10);
      expire(cursor(state()), someTimestamp());
    }
    expire(state().version(), Long.MAX_VALUE);
    assertFalse(expired.isEmpty());
    assertFalse(store.index().expire(state().version(), Long.MAX_VALUE, 1));
    restart();
    check(3);
  }

  @Test
  void aFailedCommitCountsOnlyIfItHappened() {
    store.end();
    LocalTransactions local = new LocalTransactions(database.factory());
    AtomicReference<Transactions> next = new AtomicReference<>(local);
    store = new JpaStore(database.factory(), work -> next.getAndSet(local).run(work));
    fill(3);
    store.lookupKeeper().batch(LookupKeeper.BATCH);
    Runnable fail =
        () -> {
          throw new IllegalStateException("The connection broke");
        };

    next.set(work -> local.run(work.andThen(em -> fail.run())));
    Changes lost = changes(A, 3, i -> entry("rare.lost", "k1", Identity.of(SOURCES.get(0), 999)));
    assertThrows(StoreException.class, () -> store.write(lost));
    write(A, 1, i -> entry("rare.next", null, null));
    check(5);

    next.set(
        work -> {
          local.run(work);
          fail.run();
        });
    Changes inDoubt = changes(A, 3, i -> entry("rare.kept", "k1", Identity.of("kept" + i)));
    assertThrows(StoreException.class, () -> store.write(inDoubt));
    remember(inDoubt);
    store.load();
    check(5);
    fill(3);
    check(5);
  }

  @Test
  void restampingMovesTotalsAndExpiry() {
    fill(10);
    long limit = 1_000_000;
    OriginState own = states.get(A);
    states.put(
        A, new OriginState(A, own.version(), 2 * limit, own.log(), own.cells(), own.usage()));
    write(A, 9, i -> entry(i < 5 ? "orders" : "rare.ahead", null, Identity.of("ahead" + i)));
    Replica replica = Replica.open("a", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
    Restamping restamping = replica.restamping(limit / 2, limit);
    assertEquals(9, restamping.count());
    replica.reissue(restamping, 99);
    replica.reload();
    states.putAll(replica.state().origins());
    all.replaceAll(
        e ->
            e.timestamp() > limit
                ? NewEntry.copyOf(e, true)
                    .at(
                        new Stamp(
                            new Origin("a", 99),
                            e.version() - restamping.first() + 2,
                            restamping.timestamp(e.version())),
                        e.sequence() - own.log().size(),
                        e.salt())
                : e);
    check(10);
    expire(state().version(), limit);
  }

  @Test
  void truncationRemovesIndexRowsAndTheLogGrowsAgain() {
    fill(10);
    for (int thirds = 2; thirds >= 0; thirds--) {
      long version = states.get(A).version() * thirds / 3;
      Replica replica =
          Replica.open("other", store, 1, Replicas.MAX_AHEAD, new SplittableRandom(1));
      replica.truncate(A, version, states.get(A).timestamp());
      replica.reload();
      states.put(A, replica.state().of(A));
      all.removeIf(e -> e.origin().equals(A) && e.version() > version);
      states.values().removeIf(state -> state.version() == 0);
      check(5);
      fill(5);
      check(5);
    }
  }

  @Test
  void aDamagedEntryIsWithheldUntilItsRepair() {
    write(A, 600, i -> entry(i % 50 == 0 ? "orders" : "default", null, null));
    EntryFilter orders = inStream("orders");
    LogReader log = new LogReader(store);
    for (String change : List.of("payload = salt", "stamp = 1", "version = 99999", "")) {
      for (int sequence : List.of(300, 550)) {
        damage(sequence, change);
        assertThrows(
            DamagedException.class, () -> store.index().entries(orders, A, 0, 9999, 99, 1 << 20));
        assertThrows(
            DamagedException.class, () -> log.page(state(), orders, Optional.empty(), 99, 1 << 20));
        assertThrows(
            DamagedException.class,
            () -> log.latest(state(), orders, Optional.empty(), 99, 1 << 20));
        repair(sequence);
        checkReads(state(), orders);
      }
    }
    check(0);
  }

  @Test
  void aDamagedIndexShowsNoEntryOfAnotherStream() {
    write(A, 4, i -> entry(i % 2 == 0 ? "orders" : "secret", null, null));
    for (String sql :
        List.of("update parley_stream_run set stream_no = 1", "delete from parley_stream_run")) {
      database.execute(sql);
      StoreException e =
          assertThrows(
              StoreException.class,
              () -> store.index().entries(inStream("orders"), A, 0, 99, 99, 1 << 20));
      assertTrue(e.getMessage().contains("index is damaged"), e.getMessage());
    }
  }

  @Test
  void olderEntriesAreMigratedAndDamagedOnesCountOnceRepaired() {
    write(A, 600, i -> entry("default", null, null));
    write(ORIGINS.get(1), 5, i -> entry("default", null, null));
    Map<Integer, String> damage =
        Map.of(0, "", 7, "size_bytes = 9999", 300, "payload = digest", 599, "stamp = 99999");
    StoredEntries.unpackAll(database);
    damage.forEach(this::damage);
    database.execute("drop table parley_stream, parley_stream_run");
    database.execute(
        "delete from \"" + Migration.TABLE + "\" where cast(\"version\" as int) >= 13");
    store.end();
    database.close();
    database = Database.at(address);
    store = database.store();
    store.load();
    damage.keySet().forEach(this::repair);
    check(5);
    fill(5);
    check(15);
  }

  /** H2 loses its last commits, and gets them back from the redo log. */
  private void restart() {
    if (address.url().startsWith("jdbc:h2:")) {
      database.crash();
    }
    store = database.store();
    store.load();
  }

  private void damage(int sequence, String change) {
    StoredEntries.damage(database, sequence, change);
  }

  private void repair(int sequence) {
    List<Entry> log = only(all, e -> e.origin().equals(A));
    List<Hash> leaves =
        log.stream()
            .skip(sequence - sequence % TileRow.WIDTH)
            .limit(TileRow.WIDTH)
            .map(Entry::leaf)
            .toList();
    new JpaRepairStore(store).restore(List.of(log.get(sequence)), leaves);
  }

  private long rows(String table) throws SQLException {
    try (var connection = database.connection();
        var statement = connection.createStatement();
        var result = statement.executeQuery("select count(*) from parley_" + table)) {
      result.next();
      return result.getLong(1);
    }
  }

  private void expire(VersionVector stable, long before) {
    while (store.index().expire(stable, before, 17)) {
      // The next rows.
    }
    for (List<Entry> copies : copies().values()) {
      Entry e = copies.get(0);
      if (copies.size() == 1
          && e.attributes().identity().id() != null
          && e.timestamp() < before
          && e.version() <= stable.get(e.origin())) {
        expired.add(e);
      }
    }
    check(0);
  }

  private Map<Hash, List<Entry>> copies() {
    return all.stream()
        .filter(e -> e.header().identity() != null && !expired.contains(e))
        .collect(Collectors.groupingBy(e -> e.header().identity()));
  }

  private void check(int filters) {
    Map<String, StreamSummary> streams = new TreeMap<>();
    all.stream()
        .collect(Collectors.groupingBy(Entry::stream))
        .forEach(
            (name, its) ->
                streams.put(
                    name,
                    new StreamSummary(
                        its.size(),
                        its.stream().mapToLong(e -> e.payload().length).sum(),
                        its.get(0).timestamp(),
                        its.get(its.size() - 1).timestamp())));
    assertEquals(streams, store.index().streams());

    Map<Hash, List<Location>> locations = new HashMap<>();
    copies()
        .forEach(
            (hash, its) -> locations.put(hash, its.stream().map(LogIndexTest::location).toList()));
    Set<Hash> asked =
        all.stream()
            .map(e -> e.header().identity())
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    assertEquals(locations, store.index().locate(asked));
    all.stream().limit(3).forEach(e -> assertEquals(e, store.index().entry(location(e))));

    SOURCES.forEach(this::checkSource);
    for (int i = 0; i < filters; i++) {
      checkReads(state(), filter());
    }
  }

  private static Location location(Entry e) {
    return new Location(e.origin(), e.sequence(), e.version());
  }

  private void checkSource(String source) {
    TreeSet<Long> stored =
        all.stream()
            .map(e -> e.attributes().identity())
            .filter(i -> i != null && i.id() == null && source.equals(i.source()))
            .map(Identity::sequence)
            .collect(Collectors.toCollection(TreeSet::new));
    Iterator<Long> lasts = stored.stream().filter(n -> !stored.contains(n + 1)).iterator();
    List<SequenceRange> ranges =
        stored.stream()
            .filter(n -> !stored.contains(n - 1))
            .map(first -> new SequenceRange(first, lasts.next()))
            .toList();
    assertEquals(ranges, store.index().sequences(source, 1000));
    assertEquals(ranges.stream().limit(2).toList(), store.index().sequences(source, 2));
  }

  private void checkReads(ReplicaState state, EntryFilter filter) {
    LogReader log = new LogReader(store);
    List<Entry> matching =
        only(all, e -> filter.matches(e) && e.version() <= state.version(e.origin()));
    int max = pick(List.of(1, 2, 7, 40, 700));
    long bytes = pick(List.of(1L, 900L, Long.MAX_VALUE, Long.MAX_VALUE));
    String what = filter + ", max " + max + ", bytes " + bytes;
    Function<Predicate<Entry>, LogPage> forwards =
        wanted -> page(only(matching, wanted), max, bytes, e -> e.payload().length);
    Function<Predicate<Entry>, LogPage> backwards =
        wanted -> {
          List<Entry> reversed = new ArrayList<>(only(matching, wanted));
          Collections.reverse(reversed);
          return page(reversed, max, bytes, e -> e.payload().length);
        };
    assertEquals(
        forwards.apply(e -> true), log.page(state, filter, Optional.empty(), max, bytes), what);
    assertEquals(
        backwards.apply(e -> true), log.latest(state, filter, Optional.empty(), max, bytes), what);

    LogPosition at = all.isEmpty() ? new LogPosition(1, A, 0) : LogPosition.of(pick(all));
    Origin origin = at.origin();
    assertEquals(
        forwards.apply(e -> LogPosition.of(e).compareTo(at) > 0),
        log.page(state, filter, Optional.of(at), max, bytes),
        what);
    assertEquals(
        backwards.apply(e -> LogPosition.of(e).compareTo(at) < 0),
        log.latest(state, filter, Optional.of(at), max, bytes),
        what);
    assertEquals(
        forwards.apply(e -> e.origin().equals(origin) && e.sequence() >= at.sequence()),
        log.page(state, filter, origin, at.sequence(), max, bytes),
        what);
    assertEquals(
        backwards.apply(e -> e.origin().equals(origin) && e.sequence() < at.sequence()),
        log.latest(state, filter, origin, at.sequence(), max, bytes),
        what);

    VersionVector cursor = cursor(state);
    List<Entry> unread = only(matching, e -> e.version() > cursor.get(e.origin()));
    assertEquals(unread.size(), log.countAfter(state, filter, cursor), what);
    assertEquals(
        unread.stream()
            .filter(e -> e.origin().equals(origin))
            .limit(max)
            .map(e -> new Entry(e.stamp(), e.header(), null))
            .toList(),
        store.index().headers(filter, origin, cursor.get(origin), state.version(origin), max),
        what);
    assertEquals(
        page(only(unread, e -> e.origin().equals(origin)), max, bytes, Entry::weight).entries(),
        store
            .index()
            .entries(filter, origin, cursor.get(origin), state.version(origin), max, bytes),
        what);
  }

  private static LogPage page(List<Entry> entries, int max, long bytes, ToIntFunction<Entry> size) {
    int count = 0;
    for (long sum = 0; count < Math.min(max, entries.size()) && sum < bytes; count++) {
      sum += size.applyAsInt(entries.get(count));
    }
    return new LogPage(entries.subList(0, count), count < entries.size());
  }

  private static List<Entry> only(List<Entry> entries, Predicate<Entry> wanted) {
    return entries.stream().filter(wanted).toList();
  }

  private ReplicaState state() {
    return new ReplicaState(A, new TreeMap<>(states));
  }

  private VersionVector cursor(ReplicaState state) {
    Map<Origin, Long> versions = new HashMap<>();
    for (OriginState origin : state.origins().values()) {
      if (random.nextInt(4) > 0) {
        versions.put(origin.origin(), 1 + random.nextLong(origin.version()));
      }
    }
    return VersionVector.of(versions);
  }

  private static EntryFilter inStream(String pattern) {
    return EntryFilter.ALL.inStreams(List.of(new StreamPattern(pattern)));
  }

  private EntryFilter filter() {
    EntryFilter filter =
        new EntryFilter(
            List.of(),
            random.nextInt(3) == 0 ? "k" + random.nextInt(5) : null,
            random.nextInt(4) == 0 ? someTimestamp() : 0,
            random.nextInt(4) == 0 ? someTimestamp() : Long.MAX_VALUE);
    for (int lists = pick(List.of(0, 1, 1, 1, 2)); lists > 0; lists--) {
      filter =
          filter.inStreams(
              Stream.generate(() -> new StreamPattern(pick(PATTERNS)))
                  .limit(1 + random.nextLong(2))
                  .toList());
    }
    return filter;
  }

  private long someTimestamp() {
    return all.isEmpty() ? 1 : pick(all).timestamp() + random.nextInt(2);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Each commit has entries of two origins, with runs of one stream and with mixed streams. */
  private void fill(int commits) {
    // So some ids and keys are in segments, and some in memory.
    store.lookupKeeper().batch(50);
    for (int i = 0; i < commits; i++) {
      String run = pick(STREAMS);
      Changes one = changes(ORIGINS.get(i % 3), 1 + random.nextInt(30), n -> randomEntry(run));
      Changes other =
          changes(
              ORIGINS.get((i + 1) % 3),
              1 + random.nextInt(40),
              n -> randomEntry(random.nextInt(60) == 0 ? "rare." + n % 3 : pick(STREAMS)));
      Changes both =
          new Changes(
              A,
              List.of(one.origins().get(0), other.origins().get(0)),
              Stream.concat(one.entries().stream(), other.entries().stream()).toList(),
              List.of(),
              List.of());
      store.write(both);
      remember(both);
    }
  }

  private NewEntry randomEntry(String stream) {
    Identity identity =
        switch (random.nextInt(5)) {
          case 0 -> Identity.of("id" + random.nextInt(100));
          case 1 -> Identity.of(pick(SOURCES), 1 + random.nextLong(70));
          case 2 -> new Identity("id" + random.nextInt(100), pick(SOURCES), 0);
          default -> null;
        };
    return entry(stream, random.nextBoolean() ? "k" + random.nextInt(4) : null, identity);
  }

  private NewEntry entry(String stream, String key, Identity identity) {
    return new NewEntry(
        stream, "a/b", new byte[1 + random.nextInt(30)], new EntryAttributes(key, identity, "ada"));
  }

  private void write(Origin origin, int count, IntFunction<NewEntry> entries) {
    Changes changes = changes(origin, count, entries);
    store.write(changes);
    remember(changes);
  }

  /** Versions have gaps, as other cells leave them, and origins share timestamps. */
  private Changes changes(Origin origin, int count, IntFunction<NewEntry> next) {
    OriginState before = states.getOrDefault(origin, OriginState.empty(origin));
    long version = before.version();
    long timestamp = before.timestamp();
    Frontier log = before.log();
    List<Entry> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      version += 1 + random.nextLong(2);
      timestamp += 2 + random.nextLong(2);
      Entry entry =
          next.apply(i)
              .at(new Stamp(origin, version, timestamp), log.size(), new byte[Entry.SALT_BYTES]);
      entries.add(entry);
      log = log.append(entry.leaf());
    }
    OriginState after =
        new OriginState(origin, version, timestamp, log, before.cells(), before.usage());
    return new Changes(A, List.of(after), entries, List.of(), List.of());
  }

  private void remember(Changes changes) {
    changes.origins().forEach(state -> states.put(state.origin(), state));
    all.addAll(changes.entries());
    all.sort(Comparator.comparing(LogPosition::of));
  }
}
