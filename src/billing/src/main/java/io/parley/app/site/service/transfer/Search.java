package io.parley.app.site.service.transfer;

import io.parley.app.site.Position;
import io.parley.crdt.Origin;
import io.parley.entry.ErasureReach;
import io.parley.merkle.Hash;
import io.parley.node.error.ReplicationException;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.LogIndex;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.ErasureForbiddenException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds and erases the entries that an erasure from across a site link concerns, also in the
 * archive.
 */
record Search(Host host) {
  private static final int PAGE = 1024;

  /** Passes on the selected entries of an origin. They may lack their bodies. */
  void scan(LogIndex index, EntryFilter filter, Origin origin, Consumer<Entry> action) {
    ReplicaState state = host.state();
    long end = state.version(origin);
    for (long at = index.cuts(state, filter).get(origin); at < end; ) {
      List<Entry> page = index.headers(filter, origin, at, end, PAGE);
      page.forEach(action);
      at = page.isEmpty() ? end : page.get(page.size() - 1).version();
    }
  }

  /** Empty if it has no body any more. */
  Optional<Entry> withBody(EntryRef ref) {
    return host.log().entry(ref, EntryFilter.ALL).filter(Entry::hasBody);
  }

  /** The archive has no index, so all headers of its streams are read. */
  private void inArchive(
      Collection<String> patterns, Predicate<Entry> header, Set<EntryRef> found) {
    List<String> streams =
        host.log().counts().streams().stream()
            .filter(stream -> Patterns.anyCovers(patterns, stream))
            .toList();
    if (streams.isEmpty()) {
      return;
    }
    for (Origin origin : host.state().origins().keySet()) {
      scan(
          host.index(),
          Position.filter(streams),
          origin,
          entry -> {
            if (header.test(entry)) {
              found.add(EntryRef.of(entry));
            }
          });
    }
  }

  /** The entries of some streams that may have one of these keys, at any time. All have bodies. */
  Stream<Entry> withKeys(Collection<Hash> keys, Collection<String> patterns) {
    if (keys.isEmpty() || patterns.isEmpty()) {
      return Stream.empty();
    }
    Set<EntryRef> found = new TreeSet<>();
    // The probe is never stored. Its dummy stamp has the greatest time, so it covers every age.
    Stamp last = new Stamp(host.state().current(), 1, Long.MAX_VALUE);
    Set<String> partitions = new HashSet<>();
    for (Hash key : keys) {
      ErasureCell probe = new ErasureCell(last, "search", null, key, null, List.of(), null);
      partitions.add(probe.name());
      host.store().erasable(probe, Integer.MAX_VALUE).stream()
          .filter(one -> Patterns.anyCovers(patterns, one.header().stream()))
          .forEach(one -> found.add(EntryRef.of(one.entry())));
    }
    inArchive(
        patterns, one -> partitions.contains(ErasureCell.nameOf(one.header().partition())), found);
    return found.stream().flatMap(ref -> withBody(ref).stream());
  }

  /** The entries of some streams that have one of these identities. They may lack their bodies. */
  Stream<Entry> withIdentities(Set<Hash> identities, Collection<String> streams) {
    Set<EntryRef> found = new TreeSet<>();
    if (!identities.isEmpty()) {
      host.localIndex().locate(identities).values().stream()
          .flatMap(List::stream)
          .forEach(place -> found.add(new EntryRef(place.origin(), place.version())));
      inArchive(streams, one -> identities.contains(one.header().identity()), found);
    }
    return found.stream().flatMap(ref -> host.log().entry(ref, EntryFilter.ALL).stream());
  }

  /** Erases entries, and returns how many of them a lock has kept. */
  int erase(Collection<ErasedEntry> entries, String reason, @Nullable String by) {
    Set<EntryRef> seen = new HashSet<>();
    // If two erasures name one entry, only the first is kept. Sorting puts those last that reach
    // just one version of the event, so the wider one wins.
    List<ErasedEntry> all =
        entries.stream()
            .sorted(Comparator.comparing(one -> one.reach() == ErasureReach.VERSION))
            .filter(one -> seen.add(one.ref()))
            .toList();
    int spared = 0;
    for (int from = 0; from < all.size(); from += PAGE) {
      List<CompletableFuture<?>> writes = new ArrayList<>();
      for (ErasedEntry one : all.subList(from, Math.min(all.size(), from + PAGE))) {
        writes.add(host.submit(erasing(one, reason, by)));
      }
      for (CompletableFuture<?> write : writes) {
        try {
          Host.await(write);
        } catch (ErasureForbiddenException e) {
          spared++;
        }
      }
    }
    return spared;
  }

  /** Erases one entry, but not its equal copies. */
  private Write<?> erasing(ErasedEntry one, String reason, @Nullable String by) {
    return host.data()
        .retention()
        .erasingAlone(
            one.entry().origin(),
            one.entry().sequence(),
            one.reach(),
            reason,
            by,
            state -> new ReplicationException("An entry was cut during its erasure"));
  }
}
