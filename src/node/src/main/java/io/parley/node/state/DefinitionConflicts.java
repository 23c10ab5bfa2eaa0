package io.parley.node.state;

import io.parley.node.state.DefinitionConflict.Change;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.kind.Definition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Finds the open conflicts of all definitions and users. A conflict arises when two nodes change
 * the same one concurrently and differently. Each change leaves a <b>record</b> with its text, and
 * one {@link ChangeRecords} stands for the records of one definition or user.
 *
 * <p>The conflicts are cached, and the store is read again only for the records that have changed.
 * Thread-safe.
 */
public final class DefinitionConflicts {
  private final Store store;

  /** Changes whenever the store is loaded again, which outdates the whole cache. */
  private final LongSupplier generation;

  /** The records that must be read again. The writer adds to it without taking the lock. */
  private final Set<ChangeRecords> outdated = ConcurrentHashMap.newKeySet();

  /** The conflicts that a staged write will settle if it commits. */
  private final Map<ChangeRecords, DefinitionConflict> settling = new ConcurrentHashMap<>();

  private volatile Consumer<DefinitionConflict> onSettled = conflict -> {};

  // Guarded by this.
  private final Map<ChangeRecords, List<Change>> changes = new HashMap<>();
  private final Map<ChangeRecords, DefinitionConflict> open = new HashMap<>();
  private long loadedGeneration = -1;

  DefinitionConflicts(Store store, LongSupplier generation) {
    this.store = store;
    this.generation = generation;
  }

  /** The listener hears of each conflict that this node settles. It runs on the writer. */
  public void onSettled(Consumer<DefinitionConflict> listener) {
    onSettled = listener;
  }

  /**
   * Marks the changed records as outdated, and reports the conflicts that this node has settled.
   */
  void committed(Changes commit) {
    for (NamedCell cell : commit.put()) {
      ChangeRecords records = ChangeRecords.of(cell).orElse(null);
      if (records != null) {
        outdated.add(records);
        DefinitionConflict settled = settling.remove(records);
        if (settled != null && cell.origin().equals(commit.current())) {
          onSettled.accept(settled);
        }
      }
    }
  }

  /**
   * The open conflicts, sorted by kind and name. It may read the store, so the writer must use
   * {@link #in}.
   */
  public synchronized List<DefinitionConflict> all() {
    refresh();
    return open.values().stream()
        .sorted(
            Comparator.comparing(DefinitionConflict::kind).thenComparing(DefinitionConflict::name))
        .toList();
  }

  /** It may read the store. */
  public synchronized Optional<DefinitionConflict> of(String kind, String name) {
    refresh();
    return Optional.ofNullable(open.get(new ChangeRecords(kind, name)));
  }

  /** A definition's conflict as the writer sees it, with the writes that the batch has staged. */
  public static Optional<DefinitionConflict> in(WriteBatch batch, String kind, String name) {
    ChangeRecords records = new ChangeRecords(kind, name);
    return records.conflict(records.read(batch::named), batch::named);
  }

  /** Reads a user's conflict from the store, without the cache. */
  public static Optional<DefinitionConflict> ofUser(Store store, String name) {
    ChangeRecords records = new ChangeRecords(DefinitionConflict.USER, name);
    return records.conflict(records.read(store::named), store::named);
  }

  /** The name of the user whose conflict a cell concerns. */
  public static Optional<String> userOf(NamedCell cell) {
    return ChangeRecords.of(cell)
        .filter(records -> records.kind().equals(DefinitionConflict.USER))
        .map(ChangeRecords::name);
  }

  /** Stages the record for a change of a user that the batch has, while no node runs. */
  public static void recordUser(WriteBatch batch, String name) {
    new ChangeRecords(DefinitionConflict.USER, name).write(batch);
  }

  /** Every text of a kind that a record holds, whether it applies or not. It may read the store. */
  public synchronized List<Definition> recorded(String kind) {
    refresh();
    List<Definition> all = new ArrayList<>();
    changes.forEach(
        (records, each) -> {
          for (Change one : each) {
            String json = one.json();
            if (json != null && records.kind().equals(kind)) {
              all.add(new Definition(kind, records.name(), json, one.time()));
            }
          }
        });
    return all;
  }

  /** Drops all recorded texts of a definition but the one that applies. */
  public void settle(WriteBatch batch, String kind, String name) {
    // The definition stays as it is, and only a new record replaces the earlier ones. The supplier
    // is therefore a dummy.
    var _ = recording(batch, kind, name, () -> name);
  }

  /** Stages a change together with its record, which settles any conflict that this node has. */
  <T> T recording(WriteBatch batch, String kind, String name, Supplier<T> change) {
    ChangeRecords records = new ChangeRecords(kind, name);
    if (!records.areKept()) {
      return change.get();
    }
    Optional<DefinitionConflict> before = in(batch, kind, name);
    T result = change.get();
    records.write(batch);
    before.ifPresent(conflict -> settling.put(records, conflict));
    return result;
  }

  private void refresh() {
    long now = generation.getAsLong();
    if (loadedGeneration != now) {
      outdated.addAll(changes.keySet());
      store.all(ChangeRecords.CELLS.kind()).stream()
          .flatMap(cell -> ChangeRecords.of(cell).stream())
          .forEach(outdated::add);
      loadedGeneration = now;
    }
    for (ChangeRecords records : List.copyOf(outdated)) {
      // Remove the mark before reading, so that a commit during the read sets it again.
      outdated.remove(records);
      try {
        List<Change> read = records.read(store::named);
        changes.put(records, read);
        open.compute(records, (same, old) -> records.conflict(read, store::named).orElse(null));
      } catch (RuntimeException e) {
        outdated.add(records);
        throw e;
      }
    }
  }
}
