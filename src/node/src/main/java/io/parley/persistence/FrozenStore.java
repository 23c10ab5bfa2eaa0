package io.parley.persistence;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.CellKey;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Restamping;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shows a store's named cells as they were at one state, while commits go on.
 *
 * <p>Before each commit, the writer copies the cells of that state which the commit will delete.
 * Each read first asks the store, and then adds the copies, so it misses no cell. Large copies go
 * into a temporary file.
 *
 * <p>An origin's cells can be paged through only once, and after all other reads, because cells
 * that the pages have passed are no longer copied. Changes other than commits, such as a repair,
 * are not undone, so check the cells against the state's hash. For the writer and one reader.
 */
public final class FrozenStore implements Store, AutoCloseable {
  /** The greatest weight of a copy that stays in memory. */
  private static final int SMALL = 400;

  /** A copy takes up to 1 KiB with its places in the maps. They may fill a quarter of the heap. */
  private static final long MAX_COPIES = Runtime.getRuntime().maxMemory() / 4 / 1024;

  private record Copy(boolean live, Supplier<NamedCell> cell) {}

  private final Store store;
  private final ReplicaState state;
  private final Consumer<FrozenStore> closed;
  private final Map<Origin, NavigableMap<Long, Copy>> byVersion = new HashMap<>();
  private final Map<CellKey, List<Copy>> byName = new HashMap<>();

  /** The version up to which each origin's pages have been read. */
  private final Map<Origin, Long> passed = new HashMap<>();

  private long copies;
  private boolean open = true;
  private @Nullable FileChannel file;
  private @Nullable Exception failure;

  FrozenStore(Store store, ReplicaState state, Consumer<FrozenStore> closed) {
    this.store = store;
    this.state = state;
    this.closed = closed;
  }

  public ReplicaState state() {
    return state;
  }

  /** Copies cells that are about to be deleted. If that fails, only the reads fail. */
  synchronized void deleting(List<NamedCell> removed) {
    try {
      for (NamedCell cell : removed) {
        if (open
            && failure == null
            && isIn(cell)
            && cell.version() > passed.getOrDefault(cell.origin(), 0L)) {
          copy(cell.replacesLargeValues() ? withValue(cell) : cell);
        }
      }
    } catch (IOException | StoreException e) {
      failure = e;
    }
  }

  private boolean isIn(NamedCell cell) {
    return cell.version() <= state.version(cell.origin());
  }

  private NamedCell withValue(NamedCell cell) {
    return store.named(cell.kind(), cell.name()).stream()
        .filter(stored -> stored.stamp().equals(cell.stamp()))
        .findFirst()
        .orElseThrow(() -> new StoreException("the cell " + cell.stamp() + " is missing", null));
  }

  private void copy(NamedCell cell) throws IOException {
    if (++copies > MAX_COPIES) {
      throw new StoreException("over %d values have changed".formatted(MAX_COPIES), null);
    }
    Copy copy = new Copy(cell.live(), cell.weight() <= SMALL ? () -> cell : inFile(cell));
    byVersion.computeIfAbsent(cell.origin(), any -> new TreeMap<>()).put(cell.version(), copy);
    byName.computeIfAbsent(CellKey.of(cell), any -> new ArrayList<>(1)).add(copy);
  }

  private Supplier<NamedCell> inFile(NamedCell cell) throws IOException {
    if (file == null) {
      file = FileChannel.open(Files.createTempFile("parley-", ""), READ, WRITE, DELETE_ON_CLOSE);
    }
    FileChannel to = file;
    byte[] content = cell.content();
    Stamp stamp = cell.stamp();
    long position = to.size();
    int length = content.length;
    Channels.newOutputStream(to.position(position)).write(content);
    return () -> {
      try {
        return CellKinds.read(
            stamp, Channels.newInputStream(to.position(position)).readNBytes(length));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
  }

  @Override
  public <C extends NamedCell> List<C> all(CellKind<C> kind) {
    List<C> stored = store.all(kind);
    synchronized (this) {
      return withCopies(
          kind,
          stored,
          byName.entrySet().stream()
              .filter(named -> named.getKey().kind().tag() == kind.tag())
              .flatMap(named -> named.getValue().stream()));
    }
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    List<C> stored = store.named(kind, name);
    synchronized (this) {
      return withCopies(
          kind, stored, byName.getOrDefault(new CellKey(kind, name), List.of()).stream());
    }
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return named(kind, name).stream().filter(cell -> cell.origin().equals(origin)).toList();
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    long last = Math.min(upTo, state.version(origin));
    List<NamedCell> stored = store.named(origin, after, last, max, bytes);
    synchronized (this) {
      passed.put(origin, after);
      return page(stored, copies(origin, after, end(stored, 1, last)), any -> true, max, bytes);
    }
  }

  @Override
  public List<NamedCell> tombstones(Origin origin, long after, long upTo, int max) {
    long last = Math.min(upTo, state.version(origin));
    if (after >= last) {
      return List.of();
    }
    List<NamedCell> stored = store.tombstones(origin, after, last, max);
    synchronized (this) {
      Map<Long, Copy> copied = copies(origin, after, end(stored, max, last));
      return page(stored, copied, copy -> !copy.live(), max, Long.MAX_VALUE);
    }
  }

  /** The version up to which a page is complete. One with fewer than {@code full} cells is last. */
  private static long end(List<NamedCell> page, int full, long last) {
    return page.size() < full ? last : page.get(page.size() - 1).version();
  }

  private Map<Long, Copy> copies(Origin origin, long after, long upTo) {
    requireWhole();
    return byVersion.getOrDefault(origin, new TreeMap<>()).subMap(after, false, upTo, true);
  }

  private static List<NamedCell> page(
      Collection<NamedCell> stored,
      Map<Long, Copy> copied,
      Predicate<Copy> wanted,
      int max,
      long bytes) {
    Map<Long, Supplier<NamedCell>> all = new TreeMap<>();
    copied.entrySet().stream()
        .filter(copy -> wanted.test(copy.getValue()))
        .limit(max)
        .forEach(copy -> all.put(copy.getKey(), copy.getValue().cell()));
    stored.forEach(cell -> all.put(cell.version(), () -> cell));
    List<NamedCell> page = new ArrayList<>();
    long weight = 0;
    for (var cells = all.values().iterator();
        cells.hasNext() && page.size() < max && weight < bytes; ) {
      NamedCell cell = cells.next().get();
      page.add(cell);
      weight += cell.weight();
    }
    return page;
  }

  /** A cell can be both stored and copied, because it is copied before its commit. */
  private <C extends NamedCell> List<C> withCopies(
      CellKind<C> kind, List<C> stored, Stream<Copy> copied) {
    requireWhole();
    Map<Stamp, C> all = new LinkedHashMap<>();
    Stream.concat(stored.stream(), copied.map(copy -> kind.type().cast(copy.cell().get())))
        .filter(this::isIn)
        .forEach(cell -> all.put(cell.stamp(), cell));
    return List.copyOf(all.values());
  }

  private void requireWhole() {
    if (failure != null) {
      throw new StoreException("keep the values that were replaced: " + failure, failure);
    }
  }

  @Override
  public synchronized void close() throws IOException {
    open = false;
    closed.accept(this);
    if (file != null) {
      file.close();
    }
  }

  @Override
  public Contents load() {
    throw onlyNamedCells();
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    throw onlyNamedCells();
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    throw onlyNamedCells();
  }

  @Override
  public void write(Changes changes) {
    throw onlyNamedCells();
  }

  @Override
  public void restamp(Restamping restamping) {
    throw onlyNamedCells();
  }

  @Override
  public void probe(int bytes) {
    throw onlyNamedCells();
  }

  private static UnsupportedOperationException onlyNamedCells() {
    return new UnsupportedOperationException("A frozen store only reads named cells");
  }
}
