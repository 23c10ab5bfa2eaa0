package io.parley.app.erasure.service;

import io.parley.app.view.Correction;
import io.parley.node.state.WholeLog;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.stream.StatementStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;

/**
 * Reads the whole log for a name, because no index covers payloads. A large log takes longer than a
 * request may, so the latest scans stay in memory, and a repeated or confirmed request continues
 * its own. Thread-safe.
 */
public final class Scans {
  private static final int KEPT = 8;
  private static final Duration KEPT_FOR = Duration.ofMinutes(10);

  private final Duration slice;
  private final SequencedMap<List<?>, Scan> kept = new LinkedHashMap<>();

  /** Each request reads for about {@code slice}, and at least one page. */
  public Scans(Duration slice) {
    this.slice = slice;
  }

  /** One scan, which belongs to one request between {@link #take} and {@link #keep}. */
  final class Scan {
    final LogPass pass = new LogPass();

    /** The entries that the erasure of the key itself covers. */
    final Set<EntryRef> withKey = new HashSet<>();

    /** Their streams. */
    final Set<String> streams = new HashSet<>();

    /** Those of them that are corrections. */
    final List<EntryRef> corrections = new ArrayList<>();

    /** The other entries that held the name when they were read. */
    final List<EntryRef> found = new ArrayList<>();

    /** The streams that have any correction. */
    final Set<String> corrected = new HashSet<>();

    private final Map<String, Customers.Readers> bases = new HashMap<>();
    private long used;

    /** Reads on, and returns whether it has reached the end of the log. */
    boolean advance(KeyRequest request, WholeLog log, NameFinder finder) {
      EntryFilter filter =
          request.stream() == null
              ? EntryFilter.ALL
              : EntryFilter.ALL.inStreams(
                  List.of(
                      new StreamPattern(request.stream()),
                      new StreamPattern(StatementStreams.of("**"))));
      return pass.advance(log, filter, slice, entry -> examine(entry, finder));
    }

    private void examine(Entry entry, NameFinder finder) {
      boolean corrects = Correction.in(entry).isPresent();
      if (corrects) {
        corrected.add(entry.stream());
      }
      if (!entry.hasBody() || entry.stream().equals(StatementStreams.MANIFESTS)) {
        return;
      }
      bases.computeIfAbsent(entry.stream(), finder.customers::readers);
      if (finder.isErasedByKey(entry)) {
        withKey.add(EntryRef.of(entry));
        streams.add(entry.stream());
        if (corrects) {
          corrections.add(EntryRef.of(entry));
        }
      } else if (!finder.in(entry).places().isEmpty()) {
        found.add(EntryRef.of(entry));
      }
    }
  }

  /** The request's earlier scan if its findings still hold, and otherwise a new one. */
  Scan take(KeyRequest request, WholeLog log, NameFinder finder) {
    Scan scan;
    synchronized (kept) {
      scan = kept.remove(name(request, log));
    }
    return scan != null
            && System.nanoTime() - scan.used < KEPT_FOR.toNanos()
            && scan.bases.entrySet().stream()
                .allMatch(
                    basis -> basis.getValue().equals(finder.customers.readers(basis.getKey())))
        ? scan
        : new Scan();
  }

  void keep(KeyRequest request, WholeLog log, Scan scan) {
    scan.used = System.nanoTime();
    synchronized (kept) {
      kept.put(name(request, log), scan);
      if (kept.size() > KEPT) {
        kept.pollFirstEntry();
      }
    }
  }

  /** Drops the scan of a request that is being carried out. */
  void forget(KeyRequest request, WholeLog log) {
    synchronized (kept) {
      kept.remove(name(request, log));
    }
  }

  private static List<?> name(KeyRequest request, WholeLog log) {
    return List.of(
        ErasureCell.hashOf(request.key()),
        Objects.toString(request.stream(), ""),
        log,
        log.local().generation());
  }
}
