package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.local.MemoryStore;
import io.parley.merkle.Hash;
import io.parley.replica.Changes;
import io.parley.replica.Damage;
import io.parley.replica.Entry;
import io.parley.replica.LocalRecord;
import io.parley.replica.NamedCell;
import io.parley.replica.RepairStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An undamaged store in memory, with its local records. */
public final class ForkDisk implements RepairStore, LocalRecord.Source {
  final MemoryStore store;
  final Map<String, String> records;

  public ForkDisk(MemoryStore store, Map<String, String> records) {
    this.store = store;
    this.records = new TreeMap<>(records);
  }

  ForkDisk copy() {
    return new ForkDisk(store.copy(), records);
  }

  /** Runs {@code fault} before and after each commit. */
  void open(Runnable fault) {
    store.beforeCommit(changes -> fault.run());
    store.afterCommit(
        changes -> {
          List<LocalRecord> all = changes.attached(LocalRecord.class);
          all.stream()
              .filter(one -> one.text() == null)
              .forEach(one -> records.keySet().removeIf(key -> key.startsWith(one.key())));
          all.stream()
              .filter(one -> one.text() != null)
              .forEach(one -> records.put(one.key(), one.text()));
          fault.run();
        });
  }

  List<Entry> log(Origin origin) {
    return store.entries(origin, 0, Long.MAX_VALUE, Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  @Override
  public Optional<String> read(String key) {
    return Optional.ofNullable(records.get(key));
  }

  @Override
  public void suspect(Damage damage) {
    throw new AssertionError(damage);
  }

  @Override
  public List<Damage> takeSuspects() {
    return List.of();
  }

  @Override
  public List<Optional<Entry>> entries(Origin origin, long sequence, long bytes) {
    return log(origin).stream()
        .filter(entry -> entry.sequence() >= sequence && sequence >= firstToCheck(origin))
        .limit(Math.min(bytes, BLOCK - sequence % BLOCK))
        .map(Optional::of)
        .toList();
  }

  @Override
  public List<Hash> leaves(Origin origin, long sequence) {
    return log(origin).stream()
        .filter(entry -> entry.sequence() / BLOCK == sequence / BLOCK)
        .map(Entry::leaf)
        .toList();
  }

  @Override
  public void restore(List<Entry> copies, List<Hash> leaves) {
    throw new AssertionError("nothing is damaged");
  }

  @Override
  public List<Row> rows(Origin origin, long after, long upTo, long bytes) {
    // Few, so that small histories have several pages.
    return store.named(origin, after, upTo, 5, bytes).stream()
        .map(cell -> new Row(cell.version(), true, Optional.of(cell), cell::equals))
        .toList();
  }

  @Override
  public void rewrite(Rewrite rewrite) {
    List<NamedCell> removed =
        Stream.concat(rewrite.removed().stream(), rewrite.put().stream().map(NamedCell::stamp))
            .flatMap(
                one -> store.named(one.origin(), one.version() - 1, one.version(), 1, 1).stream())
            .toList();
    store.write(
        new Changes(
            store.load().current().orElseThrow(),
            rewrite.origins(),
            List.of(),
            rewrite.put(),
            removed));
  }

  @Override
  public long firstToCheck(Origin origin) {
    return store.firstSequence(origin);
  }
}
