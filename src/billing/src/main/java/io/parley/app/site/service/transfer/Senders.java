package io.parley.app.site.service.transfer;

import io.parley.app.site.proto.Mark;
import io.parley.crdt.Origin;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * An in-memory index of all clusters that have ever sent entries to this one, including deleted
 * sites, and of the logs that each has sent. It reads the store on first use. Thread-safe.
 */
public final class Senders {
  private final Host host;
  private final ChangedNames changed = new ChangedNames();
  private final SortedSet<String> names = new TreeSet<>();
  private final Map<String, SortedSet<String>> byOrigin = new HashMap<>();

  /** The {@link io.parley.replica.LogIndex#generation} of the index; -1 before the first read. */
  private long generation = -1;

  public Senders(Host host) {
    this.host = host;
  }

  /**
   * Takes note of a commit, without blocking. Call {@link SharedRecords#committed} first, or this
   * index could read an outdated record from that cache.
   */
  public void committed(Changes changes) {
    changes.put().forEach(this::note);
  }

  private void note(NamedCell cell) {
    Received.sender(cell).ifPresent(changed::add);
  }

  private void refresh() {
    long now = host.localIndex().generation();
    if (now != generation) {
      names.clear();
      byOrigin.clear();
      host.records().cells().forEach(this::note);
      generation = now;
    }
    changed.drain(this::read);
  }

  private void read(String name) {
    names.add(name);
    marks(name)
        .forEach(
            mark -> byOrigin.computeIfAbsent(mark.getOrigin(), _ -> new TreeSet<>()).add(name));
  }

  private Stream<Mark> marks(String sender) {
    return Received.from(host.records(), sender).marks();
  }

  /** The names of all senders, sorted. */
  public synchronized List<String> names() {
    refresh();
    return List.copyOf(names);
  }

  /** The senders that have sent this origin's log. */
  public synchronized List<String> of(Origin origin) {
    refresh();
    return List.copyOf(byOrigin.getOrDefault(origin.toString(), new TreeSet<>()));
  }

  /** The senders that have sent entries from another log of this origin's node. */
  public List<String> ofOtherLogs(Origin origin) {
    return names().stream()
        .filter(name -> marks(name).anyMatch(mark -> isOfOtherLog(mark, origin)))
        .toList();
  }

  private boolean isOfOtherLog(Mark mark, Origin origin) {
    Origin other = Origin.parse(mark.getOrigin());
    OriginState here = host.state().of(other);
    // The link has skipped what was imported. A mark that was moved back keeps only its time.
    return other.node().equals(origin.node())
        && !other.equals(origin)
        && (mark.getSize() > here.log().size() || mark.getLatest() > here.timestamp());
  }

  /** A sender that has sent this origin's log beyond its first {@code size} entries. */
  public Optional<String> beyond(Origin origin, long size) {
    return of(origin).stream()
        .filter(
            name ->
                marks(name)
                    .anyMatch(
                        mark ->
                            mark.getOrigin().equals(origin.toString()) && mark.getSize() > size))
        .findFirst();
  }
}
