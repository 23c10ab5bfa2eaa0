package io.parley.node.state;

import io.parley.archive.ArchiveReader;
import io.parley.archive.erased.ErasedSet;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.Peer;
import io.parley.head.LogTiles;
import io.parley.node.writer.Writes;
import io.parley.persistence.query.LogPage;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.LogIndex;
import io.parley.replica.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The log together with its archived part. The writer must not call the methods that read the
 * archive: they block, and may throw an {@link io.parley.archive.ArchiveException}. Thread-safe.
 */
@NullMarked
public final class WholeLog {
  private final Writes writer;
  private final Store store;
  private final LogIndex local;
  private final @Nullable ArchiveReader archive;

  /**
   * @param archive null in a cluster that never moves entries
   */
  public WholeLog(Writes writer, Store store, LogIndex local, @Nullable ArchiveReader archive) {
    this.writer = writer;
    this.store = store;
    this.local = local;
    this.archive = archive;
  }

  /** An index that reads the archive. */
  public LogIndex index() {
    return archive == null ? local : archive.index();
  }

  /** An index of the database alone. */
  public LogIndex local() {
    return local;
  }

  /** Extends the node's tiles so that they read the archive. */
  public LogTiles tiles(LogTiles own) {
    return archive == null ? own : archive.tiles();
  }

  /** The first position from which the filter's streams can be read. */
  public VersionVector first(EntryFilter filter) {
    return index().cuts(store.visible(writer.state()), filter);
  }

  /** The position up to which this node can read the log now. */
  public VersionVector end() {
    return store.visible(writer.state()).version();
  }

  /** The registered peers that are unreachable, and so may have entries that this node lacks. */
  public List<String> silentPeers() {
    return writer.status().peers().stream()
        .filter(peer -> peer.expected() && peer.state() == Peer.State.STALE)
        .map(Peer::node)
        .toList();
  }

  /** All entries before this one have expired. */
  public long firstSequence(Origin origin) {
    return archive == null
        ? store.visible(writer.state()).of(origin).pruning().firstSequence()
        : archive.firstSequence(origin);
  }

  /** The present counts of archived entries. */
  public ArchivedCounts counts() {
    return archive == null
        ? new ArchivedCounts(store, List.of(), cell -> ErasedSet.Totals.NONE)
        : new ArchivedCounts(store, archive.archived(), archive::erased);
  }

  /**
   * Reads the headers in [{@code from}, {@code to}) from the archive, if all are below the cut. Ask
   * the database first, and the archive second. Headers only move from the database to below the
   * cut, so in that order a concurrent cut cannot hide them from both reads.
   */
  public List<Entry> cutHeaders(Origin origin, long from, long to) {
    return archive == null ? List.of() : archive.headers(origin, from, to);
  }

  /** One of {@link #cutHeaders}. */
  public Optional<Entry> cutHeader(Origin origin, long sequence) {
    return cutHeaders(origin, sequence, sequence + 1).stream().findFirst();
  }

  /**
   * Reads an entry, if need be from the archive. A ref grants no rights, so the filter must select
   * only what the caller may see.
   */
  public Optional<Entry> entry(EntryRef ref, EntryFilter filter) {
    return index().entries(filter, ref.origin(), ref.version() - 1, ref.version(), 1, 1).stream()
        .findFirst();
  }

  /** Reads an archived entry's body from the archive. Returns other entries unchanged. */
  public Entry resolve(Entry entry) {
    return archive == null ? entry : archive.resolve(entry);
  }

  /** Resolves a page, which then ends with the entry that brings its payloads to {@code bytes}. */
  public LogPage resolve(LogPage page, long bytes) {
    List<Entry> resolved = new ArrayList<>();
    long left = bytes;
    for (Entry stored : page.entries()) {
      if (left <= 0) {
        return new LogPage(resolved, true);
      }
      Entry entry = resolve(stored);
      resolved.add(entry);
      left -= entry.hasBody() ? entry.header().size() : 0;
    }
    return new LogPage(resolved, page.more(), page.passed());
  }
}
