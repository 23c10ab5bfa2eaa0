package io.parley.hazelcast;

import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.replica.Cell;
import io.parley.replica.CellKind;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.NamedCell;
import io.parley.replica.Restamping;
import io.parley.replica.Store;
import java.util.List;

/**
 * A store that begins with old origins but holds none of their cells, so that a thousand of them
 * fit in memory. All peers must have these origins, too.
 */
final class SharedHistory implements Store {
  private final Contents history;
  private final Store own = new MemoryStore();

  SharedHistory(Contents history) {
    this.history = history;
  }

  @Override
  public Contents load() {
    return history;
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name) {
    return own.named(kind, name);
  }

  @Override
  public <C extends NamedCell> List<C> named(CellKind<C> kind, String name, Origin origin) {
    return own.named(kind, name, origin);
  }

  @Override
  public List<NamedCell> named(Origin origin, long after, long upTo, int max, long bytes) {
    return own.named(origin, after, upTo, max, bytes);
  }

  @Override
  public List<Cell> cells(Origin origin, long after, long upTo, int max, long bytes) {
    return own.cells(origin, after, upTo, max, bytes);
  }

  @Override
  public List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return own.entries(origin, after, upTo, max, bytes);
  }

  @Override
  public void write(Changes changes) {
    own.write(changes);
  }

  @Override
  public void restamp(Restamping restamping) {
    own.restamp(restamping);
  }

  @Override
  public void probe(int bytes) {
    own.probe(bytes);
  }
}
