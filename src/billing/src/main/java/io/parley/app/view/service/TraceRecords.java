package io.parley.app.view.service;

import io.parley.app.view.trace.TraceReplica;
import io.parley.app.view.trace.Traces;
import io.parley.crdt.VersionVector;
import io.parley.gossip.GossipStatus;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKind;
import io.parley.replica.CellKinds;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.RecordKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Replicates the {@link Traces} of all views as records. A record is named {@code view/SPACE/NAME},
 * where the space stands for a view and its calendar. Thread-safe.
 */
final class TraceRecords {
  private static final RecordKind<CellKind<?>, NamedCell, Stamp> CELLS = CellKinds.records();
  private static final String PREFIX = "view/";
  private static final int RECORDS_AT_ONCE = 64;

  private final Writes writer;
  private final Store store;
  private final LongSupplier generation;
  private final Map<String, TraceReplica> replicas = new ConcurrentHashMap<>();

  /** By space, the names of the records that commits have changed since they were read. */
  private final Map<String, Set<String>> changed = new ConcurrentHashMap<>();

  /** The generation of the store in which all records were read. Guarded by this. */
  private long loaded = -1;

  /**
   * The records of which {@link #committed} has been told. A record beyond these may be in the
   * store already, but the views may not yet know the removal that has caused it.
   */
  private final AtomicReference<VersionVector> announced =
      new AtomicReference<>(VersionVector.EMPTY);

  TraceRecords(Writes writer, Store store, LongSupplier generation) {
    this.writer = writer;
    this.store = store;
    this.generation = generation;
  }

  /** Takes note of a commit, without blocking. */
  void committed(Changes changes) {
    for (NamedCell cell : changes.put()) {
      if (cell.kind().tag() == CELLS.kind().tag() && cell.name().startsWith(PREFIX)) {
        announce(cell);
        String[] parts = cell.name().split("/", 3);
        if (parts.length == 3) {
          changedIn(parts[1]).add(parts[2]);
        }
      }
    }
  }

  private void announce(NamedCell cell) {
    announced.accumulateAndGet(
        VersionVector.EMPTY.with(cell.origin(), cell.version()), VersionVector::merge);
  }

  /** Brings a view's traces up to date. It reads the store only if they have changed. */
  synchronized TraceReplica get(String space) {
    TraceReplica replica = replicas.computeIfAbsent(space, first -> new TraceReplica());
    Set<String> names = changedIn(space);
    long now = generation.getAsLong();
    boolean known = loaded == now;
    // If a read fails, the next call reads everything.
    loaded = -1;
    if (!known) {
      readAll();
    } else if (!names.isEmpty()) {
      Map<String, List<byte[]>> records = new HashMap<>();
      for (String name : List.copyOf(names)) {
        names.remove(name);
        List<? extends NamedCell> cells = store.named(CELLS.kind(), prefixOf(space) + name);
        // Skip a record that is newer than the announced commits. The views may not know its
        // erasure yet, and would count the trace beside the entry's row. Its commit will list the
        // name again.
        if (cells.stream()
            .allMatch(
                cell ->
                    cell.version() <= Objects.requireNonNull(announced.get()).get(cell.origin()))) {
          records.put(name, values(cells));
        }
      }
      replica.stored(records::containsKey, Traces.decode(records));
    }
    loaded = now;
    return replica;
  }

  private Set<String> changedIn(String space) {
    return changed.computeIfAbsent(space, first -> ConcurrentHashMap.newKeySet());
  }

  private void readAll() {
    Map<String, Map<String, List<byte[]>>> spaces = new HashMap<>();
    for (NamedCell cell : store.all(CELLS.kind())) {
      String[] parts = cell.name().split("/", 3);
      if (cell.name().startsWith(PREFIX) && parts.length == 3) {
        announce(cell);
        replicas.putIfAbsent(parts[1], new TraceReplica());
        spaces
            .computeIfAbsent(parts[1], first -> new HashMap<>())
            .computeIfAbsent(parts[2], first -> new ArrayList<>())
            .add(CELLS.value(cell));
      }
    }
    replicas.forEach(
        (space, replica) ->
            replica.stored(any -> true, Traces.decode(spaces.getOrDefault(space, Map.of()))));
  }

  private static String prefixOf(String space) {
    return PREFIX + space + "/";
  }

  private static List<byte[]> values(List<? extends NamedCell> cells) {
    return cells.stream().map(CELLS::value).toList();
  }

  /** Commits some of this node's changes, and returns whether more are waiting. For one thread. */
  boolean publish() {
    boolean more = false;
    for (Map.Entry<String, TraceReplica> view : replicas.entrySet()) {
      TraceReplica.Outgoing next = view.getValue().outgoing(RECORDS_AT_ONCE);
      if (!next.names().isEmpty() && commit(prefixOf(view.getKey()), next)) {
        view.getValue().published(next);
        more |= next.names().size() == RECORDS_AT_ONCE;
      }
    }
    return more;
  }

  /** Returns false if the changes must wait, as during a drain or an import. */
  private boolean commit(String prefix, TraceReplica.Outgoing changes) {
    GossipStatus status = writer.status();
    if (!status.writable() || status.importing() || status.awaitsPeers()) {
      return false;
    }
    try {
      return writer.submit(batch -> write(batch, prefix, changes), 0).join();
    } catch (CompletionException | ReplicationException e) {
      System.getLogger(TraceRecords.class.getName())
          .log(System.Logger.Level.DEBUG, "The traces of a view will be published later", e);
      return false;
    }
  }

  private static boolean write(WriteBatch batch, String prefix, TraceReplica.Outgoing changes) {
    Map<String, List<? extends NamedCell>> cells = new LinkedHashMap<>();
    changes.names().forEach(name -> cells.put(name, batch.named(CELLS.kind(), prefix + name)));
    Traces before =
        Traces.decode(
            cells.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> values(one.getValue()))));
    Traces after = before.plus(changes.added()).minus(changes.dropped());
    batch.together(
        () ->
            cells.forEach(
                (name, present) -> {
                  byte[] value = after.encode(name);
                  if (!Arrays.equals(value, before.encode(name))) {
                    batch.write(stamp -> CELLS.cell(stamp, prefix + name, present, value));
                  }
                }));
    return true;
  }
}
