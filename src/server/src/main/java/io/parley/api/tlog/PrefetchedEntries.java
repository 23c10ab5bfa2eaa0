package io.parley.api.tlog;

import io.parley.crdt.Origin;
import io.parley.head.LogTiles;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.ReplicaState;
import io.parley.tlog.Tile;
import io.parley.tlog.TiledTree;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lets a batch of receipts share their reads of entries and tiles. For one thread. */
public final class PrefetchedEntries implements LogEntries {
  /** An origin with an entry's sequence, or with a tree's size. */
  private record Place(Origin origin, long number) {}

  private final LogEntries source;
  private final Map<Place, Entry> entries = new HashMap<>();
  private final Map<Place, TiledTree> trees = new HashMap<>();

  public PrefetchedEntries(LogEntries source, Map<Origin, List<Long>> sequences) {
    this.source = source;
    sequences.forEach(
        (origin, some) -> {
          for (Entry entry : source.batch(origin, some.stream().sorted().toList())) {
            entries.put(new Place(origin, entry.sequence()), entry);
          }
        });
  }

  @Override
  public ReplicaState state() {
    return source.state();
  }

  @Override
  public long firstSequence(Origin origin) {
    return source.firstSequence(origin);
  }

  @Override
  public Optional<Entry> entry(Origin origin, long sequence) {
    Entry known = entries.get(new Place(origin, sequence));
    return known != null ? Optional.of(known) : source.entry(origin, sequence);
  }

  @Override
  public List<Entry> headers(Origin origin, long from, long to) {
    Entry known = entries.get(new Place(origin, from));
    return known != null && to == from + 1 ? List.of(known) : source.headers(origin, from, to);
  }

  @Override
  public LogTiles tiles(LogTiles own) {
    return new LogTiles() {
      @Override
      public List<Hash> read(Origin origin, Tile tile) {
        return source.tiles(own).read(origin, tile);
      }

      @Override
      public TiledTree tree(Origin origin, long size) {
        return trees.computeIfAbsent(
            new Place(origin, size), first -> source.tiles(own).tree(origin, size));
      }
    };
  }
}
