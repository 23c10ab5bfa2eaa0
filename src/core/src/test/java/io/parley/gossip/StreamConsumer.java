package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.Identity;
import io.parley.replica.LostWrites;
import io.parley.replica.Stamp;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Reads a filtered feed from changing nodes. It must get each event once, in causal order (I15). It
 * keeps its cursor when a disk is lost; only an event whose delivered copy was lost may come again.
 */
final class StreamConsumer {
  /** What must arrive once: an identity with one payload, or an entry without an identity. */
  record Event(Object id, int size) {
    static Event of(Entry entry) {
      Identity identity = entry.attributes().identity();
      return new Event(identity == null ? entry.stamp() : identity, entry.payload().length);
    }
  }

  private final SimulatedWorld world;
  private final EntryFilter filter;
  private final Map<Event, Entry> delivered = new HashMap<>();
  private final Set<Stamp> lost = new HashSet<>();
  private final Map<Origin, Long> checked = new HashMap<>();
  private VersionVector cursor = VersionVector.EMPTY;

  StreamConsumer(SimulatedWorld world, EntryFilter filter) {
    this.world = world;
    this.filter = filter;
  }

  Feed read(SimulatedNode node, int max) {
    // Removing a peer gives its writes up, but these administrators register it again.
    LostWrites lostWrites =
        world.scenario().administration() && !world.network().healed()
            ? LostWrites.NONE
            : node.gossip().lostWrites();
    Feed feed =
        Feed.read(
            node.store(),
            node.store().index(),
            node.state(),
            cursor,
            filter,
            lostWrites,
            max,
            1 + world.random().nextInt(8_000));
    boolean lags = !node.state().version().covers(cursor);
    Violation.unless(
        feed.entries().size() <= max
            && feed.next().covers(cursor)
            && (feed.behind() ? lags : !feed.more() || !feed.next().equals(cursor)),
        "feed at %s after %s: %s",
        node.id(),
        cursor,
        feed);
    for (Entry entry : feed.entries()) {
      take(node, entry, feed.isConflict(entry));
      if (lags && entry.header().identity() != null) {
        world.count("read past lost writes");
      }
    }
    if (feed.behind()) {
      world.count("behind");
    }
    cursor = feed.next();
    return feed;
  }

  private void take(SimulatedNode node, Entry entry, boolean conflict) {
    Violation.unless(filter.matches(entry), "%s does not match %s", entry, filter);
    requireUpTo(entry.origin(), entry.version() - 1);
    world
        .history()
        .write(entry.origin(), entry.version())
        .seen()
        .asMap()
        .forEach(this::requireUpTo);
    Entry earlier = delivered.put(Event.of(entry), entry);
    Violation.unless(
        earlier == null || (lost.contains(earlier.stamp()) && !earlier.equals(entry)),
        "I15 delivered twice: %s, and %s at %s",
        earlier,
        entry,
        node.id());
    boolean want =
        world.history().copies(entry.attributes().identity(), node.state().version()).stream()
            .anyMatch(copy -> filter.matches(copy) && !Event.of(copy).equals(Event.of(entry)));
    Violation.unless(conflict == want, "I15 conflict of %s at %s: want %s", entry, node.id(), want);
    if (conflict) {
      world.count("conflict delivered");
    }
  }

  /** Every selected event up to this version must have been delivered. */
  private void requireUpTo(Origin origin, long version) {
    for (long v = checked.getOrDefault(origin, 0L) + 1; v <= version; v++) {
      if (world.history().write(origin, v).cell() instanceof Entry entry && filter.matches(entry)) {
        Entry copy = delivered.get(Event.of(entry));
        Violation.unless(copy != null, "I10/I15 not delivered: %s with %s", entry, filter);
        if (!copy.equals(entry)) {
          world.count("copy skipped");
        }
      }
      checked.put(origin, v);
    }
  }

  void onlyLeft(VersionVector left) {
    delivered.values().stream()
        .filter(entry -> entry.version() > left.get(entry.origin()))
        .forEach(entry -> lost.add(entry.stamp()));
  }

  /** Starts over if the cursor covers versions that a restored database will issue again. */
  void reissues(Origin origin, long version) {
    if (cursor.get(origin) > version) {
      cursor = VersionVector.EMPTY;
      delivered.clear();
      lost.clear();
      checked.clear();
    }
  }

  /** Reads to the end and checks that no event is missing; false if the node is behind. */
  boolean drain(SimulatedNode node) {
    for (Feed feed = read(node, 100); feed.more(); feed = read(node, 100)) {
      if (feed.behind()) {
        return false;
      }
    }
    node.state().version().asMap().forEach(this::requireUpTo);
    return true;
  }
}
