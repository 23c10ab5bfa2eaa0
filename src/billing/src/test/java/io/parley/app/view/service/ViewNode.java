package io.parley.app.view.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.app.Applications;
import io.parley.app.view.Correction;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.index.ViewReader;
import io.parley.app.view.index.ViewRow;
import io.parley.app.view.query.QueryParser;
import io.parley.app.view.query.ResultPage;
import io.parley.app.view.query.Slice;
import io.parley.app.view.query.Total;
import io.parley.archive.ArchiveReader;
import io.parley.archive.ObjectStore;
import io.parley.entry.CorrectionBody;
import io.parley.entry.ErasureReach;
import io.parley.gossip.GossipStatus;
import io.parley.head.LogTiles;
import io.parley.local.LocalNetwork;
import io.parley.local.LocalNode;
import io.parley.local.MemoryStore;
import io.parley.local.MemoryTiles;
import io.parley.node.DataServices;
import io.parley.node.Platform;
import io.parley.node.config.Settings;
import io.parley.node.state.Staging;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.persistence.JpaStore;
import io.parley.persistence.log.JpaLogTiles;
import io.parley.persistence.view.Rewrites;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.Replica;
import io.parley.replica.ReplicaState;
import io.parley.replica.Replicas;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import io.parley.segment.MemoryPages;
import io.parley.segment.Pages;
import io.parley.segment.Segments;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** A node of a local network with views, whose commits can fail. */
public final class ViewNode implements Writes {
  public enum Failure {
    NONE,
    BEFORE_COMMIT,
    AFTER_COMMIT
  }

  public final LocalNode local;
  final Segments segments;
  private final LongSupplier rewrites;
  public final DataServices data;
  public final Store store;
  private final LocalNetwork network;
  private final LogTiles tiles;
  public Applications apps;
  public Views views;
  public int minNodes = 1;

  /** The time of a restore, which the next restart finds. */
  public long restored;

  /** Gives the applications their ports at the next restart. */
  public Function<Platform, Applications> wiring = Applications::new;

  public Failure next = Failure.NONE;

  /** The commits to which {@link #next} applies. Null stands for the writes of the views' pages. */
  public Predicate<Changes> failing;

  /** Runs before each search of the log. */
  Runnable searching = () -> {};

  /** What all searches of the log have returned. */
  final AtomicLong entriesFound = new AtomicLong();

  /** Runs before each read of the log's entries. */
  public Runnable reading = () -> {};

  /** Runs before the views delete files of their indexes. */
  Runnable sweeping = () -> {};

  /** Null unless the node is in memory. */
  MemoryPages pages;

  /** Runs before each write of the views. */
  public Runnable meanwhile = () -> {};

  /** Is told of each commit that has succeeded. */
  public Consumer<Changes> observer = changes -> {};

  /** All commits of a node in memory. */
  public List<Changes> history = List.of();

  private long loads;

  private ViewNode(
      String id,
      LocalNetwork network,
      Store own,
      LogIndex index,
      JpaStore database,
      BiFunction<Writes, LogIndex, ArchiveReader> archive) {
    this.network = network;
    this.pages = database == null ? new MemoryPages() : null;
    this.segments =
        database == null ? new Segments(proxy(Pages.class, this::onPages)) : database.segments();
    this.rewrites = database == null ? () -> 0 : new Rewrites(database.reads());
    this.store = proxy(Store.class, (proxy, method, arguments) -> onStore(own, method, arguments));
    this.tiles =
        database == null
            ? new MemoryTiles(store)
            : new JpaLogTiles(database.reads(), database.origins());
    // As with a database, each load begins a generation.
    LogIndex reloading =
        proxy(
            LogIndex.class,
            (proxy, method, arguments) -> {
              if (method.getName().equals("search")) {
                searching.run();
                reading.run();
                List<?> found = (List<?>) call(index, method, arguments);
                entriesFound.addAndGet(found.size());
                return found;
              }
              if (method.getName().equals("entries")) {
                reading.run();
              }
              return method.getName().equals("generation")
                  ? (Object) loads
                  : call(index, method, arguments);
            });
    Settings settings = Settings.read(name -> Optional.empty(), id);
    this.data =
        DataServices.of(
            settings,
            this,
            store,
            reloading,
            Staging.NO_KEYS,
            network::time,
            archive.apply(this, reloading));
    restartViews();
    this.local = network.join(id, store, index);
  }

  public static ViewNode inMemory(String id, LocalNetwork network) {
    return restored(id, network, List.of());
  }

  /** A node whose database has had these commits. */
  public static ViewNode restored(String id, LocalNetwork network, List<Changes> dump) {
    MemoryStore store = new MemoryStore();
    List<Changes> history = new ArrayList<>();
    store.afterCommit(history::add);
    dump.forEach(store::write);
    ViewNode node = new ViewNode(id, network, store, store.index(), null, (writes, index) -> null);
    node.history = history;
    return node;
  }

  public static ViewNode on(JpaStore store, String id, LocalNetwork network) {
    return new ViewNode(id, network, store, store.index(), store, (writes, index) -> null);
  }

  /** As above, with reads that go through to an archive. */
  static ViewNode on(JpaStore store, ObjectStore archive, String id, LocalNetwork network) {
    Replica replica = Replica.open(id, store, 1, Replicas.MAX_AHEAD, new Random(1));
    LogTiles tiles = new JpaLogTiles(store.reads(), store.origins());
    return new ViewNode(
        id,
        network,
        store,
        store.index(),
        store,
        (writes, index) ->
            new ArchiveReader(
                archive, replica, index, tiles, writes::state, writes::lostWrites, Runnable::run));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  private Object onPages(Object proxy, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("write") && ((List<?>) arguments[2]).isEmpty()) {
      sweeping.run();
    }
    Failure failure = Failure.NONE;
    if (failing == null && method.getName().equals("write")) {
      failure = next;
      next = Failure.NONE;
    }
    Object result = failure == Failure.BEFORE_COMMIT ? null : call(pages, method, arguments);
    if (failure != Failure.NONE) {
      throw new StoreException("the commit has failed", null);
    }
    return result;
  }

  private Object onStore(Store own, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("load")) {
      loads++;
    }
    if (!method.getName().equals("write")) {
      return call(own, method, arguments);
    }
    Changes changes = (Changes) arguments[0];
    Failure failure = Failure.NONE;
    if (failing != null && failing.test(changes)) {
      failure = next;
      next = Failure.NONE;
    }
    if (failure != Failure.BEFORE_COMMIT) {
      own.write(changes);
    }
    if (failure != Failure.NONE) {
      throw new StoreException("the commit has failed", null);
    }
    apps.committed(changes);
    observer.accept(changes);
    return null;
  }

  /** Forgets all that is not stored. */
  public void restartViews() {
    var storage =
        new Platform.Storage(
            store,
            tiles,
            segments,
            rewrites,
            key -> Optional.empty(),
            restored,
            Platform.Storage.scanning(store));
    apps =
        wiring.apply(Platform.withoutThreads(data, this, storage, () -> minNodes, network::time));
    views = apps.views();
  }

  @Override
  public ReplicaState state() {
    return local.state();
  }

  @Override
  public LostWrites lostWrites() {
    return local.lostWrites();
  }

  @Override
  public GossipStatus status() {
    return local.status();
  }

  @Override
  public <T> CompletableFuture<T> submit(Operation<T> operation, int bytes) {
    meanwhile.run();
    return write(operation, bytes);
  }

  @Override
  public <T> CompletableFuture<T> write(Operation<T> operation, int bytes) {
    network.advanceTo(network.time() + 1000);
    return CompletableFuture.completedFuture(local.write(operation::stage));
  }

  public <T> T write(Write<T> write) {
    return write(write.operation(), 0).join();
  }

  public void define(String name, String json) {
    write(views.defining(name, ViewDefinition.parse(json.replace('\'', '"'))));
  }

  static NewEntry entry(String stream, String key, String id, String json) {
    return new NewEntry(
        stream,
        "application/json",
        json.replace('\'', '"').getBytes(UTF_8),
        new EntryAttributes(key, id == null ? null : Identity.of(id), null));
  }

  /** Stores an entry even if it is a copy, as happens in a split. */
  public Entry append(String stream, String key, String id, String json) {
    return write(batch -> batch.append(entry(stream, key, id, json)), 0).join();
  }

  /** Appends a correction without any check. A null payload voids. */
  public Entry correct(Correction event, Entry original, String key, String json) {
    CorrectionBody.Place place = CorrectionBody.Place.of(original);
    var replacement =
        json == null
            ? null
            : new CorrectionBody.Replacement(
                "application/json", json.replace('\'', '"').getBytes(UTF_8));
    NewEntry entry =
        event.entry(
            original.stream(), key, new CorrectionBody("typo", "ann", place, place, replacement));
    return write(batch -> batch.append(entry), 0).join();
  }

  public void erase(String key) {
    write(data.retention().erasingKey(key, null, "asked", null));
  }

  public void finishViews() {
    while (views.advance()) {
      // Each call takes a step.
    }
  }

  public QueryParser parser(String view, String query) {
    return new QueryParser(views.get(view).definition(), parameters(query), Slice.ALL);
  }

  static Map<String, List<String>> parameters(String query) {
    Map<String, List<String>> parameters = new HashMap<>();
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      parameters.put(parts[0], List.of(parts.length > 1 ? parts[1] : ""));
    }
    return parameters;
  }

  List<Total> totals(String view, String query, int limit) {
    var totals = parser(view, query).totals(EntryFilter.ALL);
    return pages(view, (reader, after) -> reader.totals(totals, after, limit));
  }

  List<ViewRow> search(String view, String query, int limit) {
    var selection = parser(view, query).selection(EntryFilter.ALL);
    return pages(view, (reader, after) -> reader.search(selection, after, limit));
  }

  List<ViewRow> rejected(String view) {
    var selection = parser(view, "").selection(EntryFilter.ALL);
    return pages(view, (reader, after) -> reader.rejected(selection, after, 7));
  }

  private <T> List<T> pages(String view, BiFunction<ViewReader, String, ResultPage<T>> read) {
    finishViews();
    List<T> all = new ArrayList<>();
    String next = null;
    do {
      String after = next;
      ResultPage<T> page = views.get(view).read(false, reader -> read.apply(reader, after)).value();
      all.addAll(page.items());
      next = page.next();
    } while (next != null);
    return all;
  }

  /** Whether a committed segment has a text, even in a deleted document. It restarts the views. */
  boolean stores(String text) {
    restartViews();
    return segments.sizes().keySet().stream()
        .filter(index -> index.startsWith("view."))
        .anyMatch(
            index -> StoredTexts.of(segments, index).stream().anyMatch(one -> one.contains(text)));
  }

  /** Erases a correction as release 1.0.0 does, which leaves the other versions of its event. */
  public void eraseAlone(Entry entry) {
    write(
        data.retention()
            .erasingAlone(
                entry.origin(), entry.sequence(), ErasureReach.UNRECORDED, "asked", null, null));
  }
}
