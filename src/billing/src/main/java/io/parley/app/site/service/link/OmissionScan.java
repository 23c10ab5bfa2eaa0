package io.parley.app.site.service.link;

import io.parley.app.site.OmittedRanges;
import io.parley.app.site.Position;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.proto.EntryName;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Sender;
import io.parley.app.statement.Manifest;
import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lets a site see for itself which of its entries headquarters lacks, for the link's status and
 * warning. It finds three kinds, by their {@link Omission.Cause}:
 *
 * <ul>
 *   <li><b>Not taken</b>: Berlin's rules sent {@code sales.*}, and headquarters narrows them to
 *       {@code sales.berlin}. The stream {@code sales.returns} is now <b>untaken</b>, and its
 *       entries beyond headquarters' position will not go up.
 *   <li><b>Not stored</b>: an administrator of headquarters has set a refused entry aside.
 *   <li><b>Erased</b>: headquarters has erased the entry, and the site has not.
 * </ul>
 *
 * <p>Most sites have none of these, and their log is not read. Otherwise each {@link #step} reads a
 * few pages, and later steps read only new entries. The scan begins again when its {@link Basis}
 * changes, because entries that it has passed may then have another outcome. It sees only the
 * database, and not the archive. One thread at a time calls {@link #step}.
 */
final class OmissionScan {
  private static final int STEP_PAGES = 64;

  /**
   * What a result depends on, besides the entries. If it changes, the scan begins again.
   *
   * @param untaken the streams that once went up or are billed, and that the rules do not send now
   * @param taken for each of those streams, how far headquarters has it. It is only compared, so
   *     that the scan begins again if entries have gone up after all
   * @param aside the entries that headquarters has told the link to skip
   * @param erasures the number of erasures that have come from headquarters
   * @param generation see {@link io.parley.replica.LogIndex#generation}
   */
  private record Basis(
      List<String> untaken,
      List<VersionVector> taken,
      List<EntryName> aside,
      long erasures,
      long generation) {}

  private final Link link;
  private final Host host;
  private @Nullable Basis basis;
  private VersionVector cursor = VersionVector.EMPTY;
  private OmittedRanges found = new OmittedRanges(List.of());
  private volatile List<Omission> result = List.of();

  OmissionScan(Link link) {
    this.link = link;
    this.host = link.host;
  }

  /** As of the last scan that has reached the end of the log. */
  List<Omission> result() {
    return result;
  }

  /** Rules may drop a stream on purpose, so it warns only if headquarters bills that stream. */
  Optional<String> warning() {
    List<String> billed = link.records.manifestState().getPatternsList();
    return result.stream()
        .filter(
            one ->
                one.getCause() == Omission.Cause.NOT_TAKEN
                    && Patterns.anyCovers(billed, one.getStream()))
        .findFirst()
        .map(one -> "link: this site has recorded " + OmittedRanges.describe(one));
  }

  /** Scans a few more pages, and publishes the result once the end of the log is reached. */
  void step(Rules rules) {
    OwnEntries own = new OwnEntries(host, link.patterns());
    Set<String> patterns = new TreeSet<>(link.patterns());
    patterns.addAll(link.records.manifestState().getPatternsList());
    List<String> untaken =
        host.localIndex().streams().keySet().stream()
            .filter(
                stream ->
                    !StatementStreams.includes(stream)
                        && Patterns.anyCovers(patterns, stream)
                        && !Patterns.anyCovers(rules.getUpList(), stream))
            .toList();
    Position position = Position.of(link.lanes());
    Basis now =
        new Basis(
            untaken,
            untaken.stream().map(stream -> position.cursor(List.of(stream))).toList(),
            link.records.aside(),
            own.erasures.all().stream().filter(OwnEntries::isByHq).count(),
            host.localIndex().generation());
    if (!now.equals(basis)) {
      basis = now;
      cursor = VersionVector.EMPTY;
      found = new OmittedRanges(List.of());
    }
    // Skipped and erased entries can be in any stream. Without them, the untaken streams suffice.
    Collection<String> streams = now.aside().isEmpty() && now.erasures() == 0 ? untaken : patterns;
    if (streams.isEmpty() || read(Position.filter(streams), now, own, position)) {
      result = found.all();
    }
  }

  /**
   * Scans up to {@link #STEP_PAGES} pages, and returns whether it has reached the end of all logs.
   */
  private boolean read(EntryFilter filter, Basis now, OwnEntries own, Position position) {
    ReplicaState logs = host.state();
    cursor = cursor.merge(logs.cuts());
    for (int pages = 0; pages < STEP_PAGES && !cursor.covers(logs.version()); pages++) {
      Origin origin = logs.version().above(cursor).keySet().iterator().next();
      long end = logs.version(origin);
      List<Entry> page =
          host.localIndex().headers(filter, origin, cursor.get(origin), end, OwnEntries.PAGE);
      // Headers rule most pages out. The others are read again with their bodies, because only a
      // body shows whether an entry is the site's own, and has an erased key. That read may return
      // fewer entries, so the cursor moves by what it has returned.
      boolean needsBodies =
          page.stream()
              .anyMatch(
                  header ->
                      now.untaken().contains(header.stream())
                          || isAside(header, now)
                          || own.erasures.possiblyCovering(header).anyMatch(OwnEntries::isByHq));
      if (needsBodies) {
        page =
            host.localIndex()
                .entries(filter, origin, cursor.get(origin), end, page.size(), Sender.PAGE_BYTES);
      }
      for (Entry entry : needsBodies ? page : List.<Entry>of()) {
        own.stateOf(entry)
            .map(state -> causeOf(entry, state, now, position))
            .ifPresent(
                cause ->
                    found.add(cause, entry.stream(), origin, entry.sequence(), entry.timestamp()));
      }
      cursor = cursor.with(origin, page.isEmpty() ? end : page.get(page.size() - 1).version());
    }
    return cursor.covers(logs.version());
  }

  /** Why headquarters lacks one of the site's own entries; null if none of the causes applies. */
  private static Omission.@Nullable Cause causeOf(
      Entry entry, Manifest.State state, Basis now, Position position) {
    if (state == Manifest.State.ERASED_BY_HQ) {
      return Omission.Cause.ERASED;
    }
    if (isAside(entry, now)) {
      return Omission.Cause.NOT_STORED;
    }
    // The entry is in a stream that the rules no longer send, and headquarters' mark has not passed
    // it. An entry that has merely expired still counts, but an erased one does not.
    boolean notTaken =
        (state == Manifest.State.RECORDED || (state == Manifest.State.GONE && !isErased(entry)))
            && now.untaken().contains(entry.stream())
            && position.mark(entry.stream(), entry.origin()).getSize() <= entry.sequence();
    return notTaken ? Omission.Cause.NOT_TAKEN : null;
  }

  private static boolean isAside(Entry entry, Basis now) {
    return !now.aside().isEmpty() && now.aside().contains(RefusedEntry.name(entry));
  }

  private static boolean isErased(Entry entry) {
    Absence absence = entry.absence();
    return absence != null && absence.cause() == Absence.Cause.ERASED;
  }
}
