package io.parley.app.site.service.transfer;

import io.parley.app.site.Position;
import io.parley.crdt.Origin;
import io.parley.replica.CopyNote;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.internal.Provenance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tells whether an entry that its sender has written again may be here already, although no lookup
 * finds it. Each instance serves one page.
 *
 * <p>A {@link CopyNote} names only the entry that was copied, which may be a copy itself. Suppose
 * that berlin sends a sale from log A. A fork moves the sale to log B, and a corrected clock to log
 * C. The entry in C names B, and nothing leads from there to A. But a node rewrites only its own
 * entries. So the doubt exists only if this cluster has had entries from a <b>third log</b> of that
 * node, which is neither the entry's nor the one in its note.
 */
final class Rewrites {
  private final Host host;
  private final Source source;
  private final Position position;
  private final Senders senders;

  /** The answers so far, which are the same for most of a page. */
  private final Map<List<?>, Boolean> known = new HashMap<>();

  /** Takes the sender's position before the page. */
  Rewrites(Host host, Source source, Position position, Senders senders) {
    this.host = host;
    this.source = source;
    this.position = position;
    this.senders = senders;
  }

  /**
   * Whether an earlier original than the one in the entry's note may have reached this cluster.
   *
   * @param findable whether a lookup would have found any copy that came under the sender's name
   */
  boolean mayRepeat(Entry entry, boolean findable) {
    CopyNote note = CopyNote.in(entry).orElse(null);
    if (note == null) {
      return false;
    }
    String stream = entry.stream();
    Predicate<Origin> third =
        log ->
            log.node().equals(note.origin().node())
                && !log.equals(note.origin())
                && !log.equals(entry.origin());
    return known.computeIfAbsent(
        List.of(stream, entry.origin(), note.origin(), findable),
        first ->
            (!findable && hasPassed(position, stream, third))
                || (source.isSite() && isSentUnderAnotherName(stream, third))
                || host.state().version().asMap().keySet().stream()
                    .anyMatch(log -> third.test(log) && mayBeImported(log, stream)));
  }

  private static boolean hasPassed(Position position, String stream, Predicate<Origin> logs) {
    return Position.marks(position.lanes())
        .map(mark -> Origin.parse(mark.getOrigin()))
        .anyMatch(log -> logs.test(log) && position.mark(stream, log).getLatest() > 0);
  }

  private boolean isSentUnderAnotherName(String stream, Predicate<Origin> logs) {
    return senders.names().stream()
        .filter(name -> !name.equals(source.name()))
        .anyMatch(name -> hasPassed(Received.from(host.records(), name).position(), stream, logs));
  }

  /**
   * Whether a log in this cluster may hold the sender's entries of a stream. The two clusters may
   * use the same names for their nodes, so the log can also be one of this cluster's own. That is
   * evident if the stream begins there with a copy that only this end of a link stores.
   */
  private boolean mayBeImported(Origin log, String stream) {
    EntryFilter filter = Position.filter(List.of(stream));
    long after = host.state().cuts().get(log);
    List<Entry> first =
        host.localIndex().entries(filter, log, after, host.state().version(log), 1, Long.MAX_VALUE);
    if (first.isEmpty()) {
      return host.store().start(log).filter(cut -> cut.mayInclude(stream)).isPresent();
    }
    Provenance from = first.get(0).attributes().from();
    return from == null || from.site().equals(Provenance.HQ) == source.isSite();
  }
}
