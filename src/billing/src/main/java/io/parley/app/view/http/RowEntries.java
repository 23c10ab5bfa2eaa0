package io.parley.app.view.http;

import io.parley.app.view.index.ViewRow;
import io.parley.crdt.Origin;
import io.parley.node.state.EventLog;
import io.parley.node.state.WholeLog;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryHeader;
import io.parley.replica.EntryRef;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Fetches the log entries behind a page of rows. Entries that are close together in a log share one
 * read. The page is usually newest first, so each read reaches back from the requested entry. For
 * one thread.
 */
final class RowEntries {
  /** The most versions that one read spans. */
  private static final int SPAN = 256;

  /** Entries are stored in blocks of about this many, so those in a shorter gap are read anyway. */
  private static final int GAP = 32;

  private final WholeLog log;
  private final EntryFilter rights;

  /** The versions of the page's rows whose entries have not been handed out yet. */
  private final Map<Origin, NavigableSet<Long>> wanted = new HashMap<>();

  /** The wanted entries that a shared read has fetched ahead. */
  private final Map<EntryRef, Entry> near = new HashMap<>();

  /**
   * Whether to read entries one by one. It is set once a shared read has found them too large or
   * archived, because the next shared read would probably be in vain too.
   */
  private boolean singly;

  RowEntries(WholeLog log, EntryFilter rights, List<ViewRow> rows) {
    this.log = log;
    this.rights = rights;
    rows.forEach(
        row ->
            wanted
                .computeIfAbsent(row.stamp().origin(), first -> new TreeSet<>())
                .add(row.stamp().version()));
  }

  /** A row's entry; empty if it has lost its body or left the log since the row was read. */
  Optional<Entry> of(ViewRow row) {
    EntryRef ref = row.ref();
    NavigableSet<Long> versions = Objects.requireNonNull(wanted.get(ref.origin()));
    if (!near.containsKey(ref) && !singly) {
      readAround(ref, versions);
    }
    versions.remove(ref.version());
    // The digest ensures that the log still has the row's own entry at this version. A correction
    // whose credit is lost is listed even without its body.
    return Optional.ofNullable(near.remove(ref))
        .or(() -> log.entry(ref, rights))
        .map(log::resolve)
        .filter(
            entry ->
                (entry.hasBody() || row.isUncreditedVoid()) && entry.digest().equals(row.digest()))
        .or(
            () ->
                Optional.of(row).filter(ViewRow::isUncreditedVoid).map(RowEntries::cutCorrection));
  }

  /**
   * Makes up a header for a correction whose credit is lost. Such a row stays in the list of
   * conflicts after retention has cut its entry from the log. Its size and time of expiry are
   * unknown.
   */
  private static Entry cutCorrection(ViewRow row) {
    String type = Objects.requireNonNull(row.correction()).mediaType();
    EntryHeader header =
        new EntryHeader(
            row.sequence(), type, 0, row.digest(), row.stream(), EntryHeader.NO_PARTITION, null);
    return new Entry(row.stamp(), header, null)
        .without(new Absence(Absence.Cause.EXPIRED, row.stamp().timestamp(), null));
  }

  /** Reads an entry together with the wanted ones shortly before it, if there are any. */
  private void readAround(EntryRef ref, NavigableSet<Long> versions) {
    long first = ref.version();
    for (long earlier : versions.headSet(first, false).descendingSet()) {
      if (first - earlier > GAP || ref.version() - earlier >= SPAN) {
        break;
      }
      first = earlier;
    }
    // A shared read uses only the local log, so that the archive is asked for no unwanted entry.
    // Its lower bound is exclusive.
    if (first < ref.version()) {
      long bytes = 0;
      for (Entry entry :
          log.local()
              .entries(rights, ref.origin(), first - 1, ref.version(), SPAN, EventLog.PAGE_BYTES)) {
        bytes += entry.weight();
        if (entry.hasBody() && versions.contains(entry.version())) {
          near.put(EntryRef.of(entry), entry);
        }
      }
      singly = bytes >= EventLog.PAGE_BYTES || near.isEmpty();
    }
  }
}
