package io.parley.app.view.trace;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One node's copy of a view's {@link Traces}, with the changes that it has yet to publish. To
 * <b>publish</b> a change is to commit it to the replicated records, from which the peers get it. A
 * view never waits for that, because a node must answer even while it takes no writes.
 *
 * <p>The view calls {@link #add} and {@link #drop}, which take effect in {@link #all} at once. The
 * background task fetches the changes with {@link #outgoing}, commits them, and confirms that with
 * {@link #published}. Whatever the store has, from this node or a peer, comes in through {@link
 * #stored}. Thread-safe.
 */
public final class TraceReplica {
  /** Changes that are to be written to the records with these names. */
  public record Outgoing(List<String> names, Traces added, Traces dropped) {}

  /** The stored records, plus {@link #added}, minus {@link #dropped}. */
  private Traces all = Traces.NONE;

  /** The traces that this node has found, and not yet published. */
  private Traces added = Traces.NONE;

  /** The traces that this node has dropped, and not yet removed from the records. */
  private Traces dropped = Traces.NONE;

  /** All traces, published or not. It returns the same object until something changes. */
  public synchronized Traces all() {
    return all;
  }

  /** What only this node knows, and must therefore keep on its disk. */
  public synchronized Traces unpublished() {
    return added;
  }

  /** Adds traces, and queues them for publishing unless all of them are known already. */
  public synchronized void add(Traces found) {
    Traces next = all.plus(found);
    if (!next.equals(all)) {
      all = next;
      added = added.plus(found);
    }
  }

  /** Drops traces that a final statement has taken over. If one comes back, readers ignore it. */
  public synchronized void drop(Traces obsolete) {
    if (!obsolete.isEmpty()) {
      all = all.minus(obsolete);
      added = added.minus(obsolete);
      dropped = dropped.plus(obsolete);
    }
  }

  /**
   * Replaces the named records by what the store has, and keeps this node's unpublished changes.
   */
  public synchronized void stored(Predicate<String> names, Traces records) {
    // The other records stay as they are. The named ones are made afresh, so that a trace which a
    // peer has dropped disappears here too.
    all = all.named(names.negate()).plus(records.plus(added.named(names)).minus(dropped));
  }

  /** The next changes, for at most so many records. */
  public synchronized Outgoing outgoing(int max) {
    List<String> names =
        Stream.concat(dropped.names().stream(), added.names().stream())
            .distinct()
            .limit(max)
            .toList();
    Set<String> chosen = Set.copyOf(names);
    return new Outgoing(names, added.named(chosen::contains), dropped.named(chosen::contains));
  }

  /** Forgets changes once they are committed. A record that has changed since is written again. */
  public synchronized void published(Outgoing sent) {
    // The view may have added to a record during the commit. Its additions are done only if they
    // still equal what was sent.
    Set<String> done =
        sent.names().stream()
            .filter(name -> Arrays.equals(added.encode(name), sent.added().encode(name)))
            .collect(Collectors.toSet());
    added = added.named(name -> !done.contains(name));
    dropped = dropped.minus(sent.dropped());
  }
}
