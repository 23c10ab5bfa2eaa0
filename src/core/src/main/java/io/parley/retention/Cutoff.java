package io.parley.retention;

import io.parley.crdt.Origin;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.EntryRef;
import io.parley.replica.ExpiryCell;
import io.parley.replica.Removals;
import io.parley.replica.Stamp;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The point up to which this node drops the bodies of one stream in one origin's log, because they
 * have expired or are archived.
 *
 * @param covers whether the entry with a stamp is affected
 * @param absence the reason that is stored in place of each body
 */
record Cutoff(String stream, EntryRef upTo, Predicate<Stamp> covers, Absence absence) {
  static Cutoff of(ExpiryCell expiry) {
    return new Cutoff(expiry.name(), expiry.upTo(), expiry::covers, expiry.absence());
  }

  /**
   * Returns the cutoff for archived bodies. The replicated cell may reach further than this node
   * has verified the archive, so the cutoff ends at the lower of both versions. It is empty if
   * nothing is verified yet.
   */
  static Optional<Cutoff> of(ArchiveCell cell, ArchiveProgress progress) {
    Origin origin = cell.upTo().origin();
    long version = Math.min(cell.upTo().version(), progress.bodies(origin, cell.name()));
    return version == 0
        ? Optional.empty()
        : Optional.of(
            new Cutoff(
                cell.name(),
                new EntryRef(origin, version),
                entry -> entry.version() <= version && cell.covers(entry),
                Absence.ARCHIVED));
  }

  static List<Cutoff> all(Removals removals, ArchiveProgress progress, Origin origin) {
    return Stream.concat(
            removals.expiries(origin).values().stream().map(Cutoff::of),
            removals.archived(origin).values().stream()
                .flatMap(cell -> of(cell, progress).stream()))
        .toList();
  }

  /** Returns the key of the local record that says how far this cutoff is applied. */
  String key() {
    return (absence.equals(Absence.ARCHIVED) ? "moved/" : "expired/")
        + upTo.origin()
        + "/"
        + stream;
  }
}
