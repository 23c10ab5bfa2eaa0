package io.parley.cli;

import io.parley.cli.statement.Gap;
import io.parley.cli.statement.SignedLog;
import io.parley.cli.support.ProgressBar;
import io.parley.cli.support.Workspace;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import io.parley.tlog.Bundle;
import io.parley.tlog.Tile;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerificationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reads one log of a node or an archive for {@code parley recompute}, and checks all that it reads
 * against a signed head that is already verified. A recomputation makes several passes, so the
 * headers of a long log are cached in temporary files.
 */
final class CheckedLog implements SignedLog {
  /** Larger bodies are not fetched ahead, because many bundles wait at once. */
  private static final int PREFETCHED_BYTES = 1 << 20;

  /** A shorter log is fetched again for each pass, and so needs no temporary files. */
  private static final int CACHED_ENTRIES = 4096;

  private final LogSource source;
  private final TreeHead head;
  private final CheckedTree tree;
  private final Bodies bodies;
  private final Workspace workspace;
  private final UUID cacheName = UUID.randomUUID();

  CheckedLog(LogSource source, TreeHead head, Bodies bodies, Workspace workspace) {
    this.source = source;
    this.head = head;
    this.tree = new CheckedTree(source, head);
    this.bodies = bodies;
    this.workspace = workspace;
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
        "headers",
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
          // Expiry takes a stream's oldest bodies first. So a body that is absent after a stored
          // one has not expired, but is not archived yet or lost.
          boolean late = item.gap() == Gap.NOT_STORED && stored.contains(entry.stream());
          // The walk gives whole bundles, which may reach beyond the range at both ends.
          if (from <= entry.sequence() && entry.sequence() < to) {
            action.accept(late ? new Item(entry, Gap.NOT_ARCHIVED) : item);
          }
        };
    return walk(
        streams.get(0).text(),
        from,
        to,
        leaves -> {
          List<Entry> all = leaves.stream().map(BodyAudit::header).toList();
          Tile bundle = new Tile(0, all.get(0).sequence() / Tile.WIDTH, all.size());
          List<Entry> headers =
              all.stream().filter(header -> filter.matchesStream(header.stream())).toList();
          // Large bodies are fetched in the returned step, which runs for one bundle at a time.
          // Small ones are fetched now, on a thread of the walk.
          if (headers.stream().mapToLong(one -> one.header().size()).sum() > PREFETCHED_BYTES) {
            return () -> bodies.of(bundle, streams, headers, inOrder);
          }
          List<Item> items = new ArrayList<>();
          if (!headers.isEmpty()) {
            bodies.of(bundle, streams, headers, items::add);
          }
          return () -> items.forEach(inOrder);
        });
  }

  private long walk(String subject, long from, long to, EntryWalk.Visitor visitor) {
    EntryWalk walk = new EntryWalk(source, head.name(), tree, from, to, visitor);
    if (size() > CACHED_ENTRIES) {
      walk.cacheIn(this::cached);
    }
    try (ProgressBar bar = workspace.progress(subject + " in " + head.name(), to - from)) {
      return named(
          () -> {
            walk.check(bar);
            return walk.firstKept();
          });
    }
  }

  private List<byte[]> cached(Tile bundle, Supplier<List<byte[]>> verified) {
    try {
      Path file = workspace.folder().resolve(cacheName + "-" + bundle.index());
      if (Files.exists(file)) {
        return Bundle.decode(Files.readAllBytes(file));
      }
      List<byte[]> leaves = verified.get();
      // A walk that meets a cut interrupts its threads, which must leave no half of a bundle.
      Path part = file.resolveSibling(Thread.currentThread().getName());
      Files.move(Files.write(part, Bundle.encode(leaves)), file, StandardCopyOption.ATOMIC_MOVE);
      return leaves;
    } catch (IOException e) {
      throw workspace.failure(e);
    }
  }

  /** Adds the log's name to a failed verification. */
  private <T> T named(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (VerificationException e) {
      throw new VerificationException(head.name() + ": " + e.getMessage());
    }
  }
}
