package io.parley.bench;

import io.parley.crdt.Origin;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import java.util.List;
import java.util.Optional;

/** A store that discards everything, for measurements without storage costs. */
final class Forgetful implements Store {
  @Override
  public Contents load() {
    return new Contents(Optional.empty(), List.of(), List.of());
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return List.of();
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return List.of();
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return List.of();
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return List.of();
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return List.of();
  }

  @Override
  public void write(Changes changes) {}

  @Override
  public void restamp(Restamping restamping) {}

  @Override
  public void probe(int bytes) {}
}
