package io.parley.client.testing;

import io.parley.crdt.Origin;
import io.parley.persistence.CheckpointChanges;
import io.parley.persistence.IdempotentAnswer;
import io.parley.persistence.KeyedStore;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Adds idempotency keys to a store in memory. */
final class MemoryKeyedStore implements KeyedStore, KeyedStore.Keys {
  private final Store store;
  private final Map<String, IdempotentAnswer> byKey = new LinkedHashMap<>();

  MemoryKeyedStore(Store store) {
    this.store = store;
  }

  @Override
  public Keys answers() {
    return this;
  }

  @Override
  public Optional<IdempotentAnswer> find(String key) {
    return Optional.ofNullable(byKey.get(key));
  }

  @Override
  public long count() {
    return byKey.size();
  }

  @Override
  public int forget(long createdMicros, int max) {
    List<IdempotentAnswer> old =
        byKey.values().stream()
            .takeWhile(one -> one.createdMicros() < createdMicros)
            .limit(max)
            .toList();
    old.forEach(one -> byKey.remove(one.key()));
    return old.size();
  }

  @Override
  public void write(
      Changes changes, List<IdempotentAnswer> answers, CheckpointChanges checkpoints) {
    write(changes);
    answers.forEach(answer -> byKey.put(answer.key(), answer));
  }

  @Override
  public void write(Changes changes) {
    store.write(changes);
  }

  @Override
  public void restamp(Restamping restamping) {
    store.restamp(restamping);
  }

  @Override
  public void probe(int bytes) {
    store.probe(bytes);
  }

  @Override
  public Contents load() {
    return store.load();
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return store.named(kind, name);
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return store.named(kind, name, origin);
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return store.cells(origin, after, upTo, max, bytes);
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return store.entries(origin, after, upTo, max, bytes);
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return store.named(origin, after, upTo, max, bytes);
  }

  @Override
  public long earliest(Origin origin, long after) {
    return store.earliest(origin, after);
  }
}
