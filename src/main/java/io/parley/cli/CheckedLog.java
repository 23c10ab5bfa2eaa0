package io.parley.cli;

import io.parley.cli.statement.Gap;
import io.parley.cli.statement.SignedLog;
import io.parley.cli.support.ProgressBar;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerificationException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Reads one log of a node or an archive under a head that is already verified. */
final class CheckedLog implements SignedLog {
  /** Larger bodies are not fetched ahead, because many bundles wait at once. */
  private static final int PREFETCHED_BYTES = 1 << 20;

  private final LogSource source;
  private final TreeHead head;
  private final CheckedTree tree;
  private final Bodies bodies;
  private final LongFunction<ProgressBar> progress;

  /**
   * @param progress makes a bar for so many entries
   */
  CheckedLog(LogSource source, TreeHead head, Bodies bodies, LongFunction<ProgressBar> progress) {
    this.source = source;
    this.head = head;
    this.tree = new CheckedTree(source, head);
    this.bodies = bodies;
    this.progress = progress;
  }

  @Override
  public Origin origin() {
    return Origin.parse(head.name().substring(head.name().indexOf('/') + 1));
  }

  @Override
  public long size() {
    return head.size();
  }

  @Override
  public Optional<Hash> rootAt(long size) {
    try {
      return Optional.of(named(() -> tree.rootAt(size)));
    } catch (GoneException gone) {
      source.requireCut(gone, size - 1);
      return Optional.empty();
    }
  }

  @Override
  public long headers(Consumer<Entry> action) {
    return walk(
        0,
        size(),
        leaves -> {
          List<Entry> headers = leaves.stream().map(BodyAudit::header).toList();
          return () -> headers.forEach(action);
        });
  }

  @Override
  public long read(List<StreamPattern> streams, long from, long to, Consumer<Item> action) {
    EntryFilter filter = EntryFilter.ALL.inStreams(streams);
    Set<String> stored = new HashSet<>();
    Consumer<Item> inOrder =
        item -> {
          Entry entry = item.entry();
          if (entry.hasBody()) {
            stored.add(entry.stream());
          }
          // Expiry takes a stream's oldest bodies first.
          boolean late = item.gap() == Gap.NOT_STORED && stored.contains(entry.stream());
          if (from <= entry.sequence() && entry.sequence() < to) {
            action.accept(late ? new Item(entry, Gap.NOT_ARCHIVED) : item);
          }
        };
    return walk(
        from,
        to,
        leaves -> {
          List<Entry> all = leaves.stream().map(BodyAudit::header).toList();
          Tile bundle = new Tile(0, all.get(0).sequence() / Tile.WIDTH, all.size());
          List<Entry> headers =
              all.stream().filter(header -> filter.matchesStream(header.stream())).toList();
          if (headers.stream().mapToLong(one -> one.header().size()).sum() > PREFETCHED_BYTES) {
            return () -> bodies.of(bundle, streams, headers).forEach(inOrder);
          }
          List<Item> items = headers.isEmpty() ? List.of() : bodies.of(bundle, streams, headers);
          return () -> items.forEach(inOrder);
        });
  }

  private long walk(long from, long to, EntryWalk.Visitor visitor) {
    EntryWalk walk = new EntryWalk(source, head.name(), tree, from, to, visitor);
    try (ProgressBar bar = progress.apply(to - from)) {
      return named(
          () -> {
            walk.check(bar);
            return walk.firstKept();
          });
    }
  }

  private <T> T named(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (VerificationException e) {
      throw new VerificationException(head.name() + ": " + e.getMessage());
    }
  }
}
