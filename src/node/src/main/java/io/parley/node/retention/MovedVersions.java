package io.parley.node.retention;

import io.parley.entry.ErasureReach;
import io.parley.replica.Entry;
import io.parley.replica.ErasureCell;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The earlier versions of events that a correction has moved to an erased key. They have another
 * key, but hold the same person's data; see {@link EventVersions}.
 *
 * <p>For example, a sale was recorded under the key ann by mistake, and a correction has moved it
 * to bob. The erasure of bob covers the correction. This search adds the original, which still has
 * the key ann.
 *
 * @param versions each such version, with the correction that moved its event
 * @param complete whether the search has reached the end of the archive
 * @param cutOffFromSite whether any of the events is {@link EventVersions#cutOffFromSite}
 */
record MovedVersions(
    Map<EventVersions.Version, Entry> versions, boolean complete, boolean cutOffFromSite) {
  private static final int AT_ONCE = 1000;

  /**
   * Finds the versions that must go with the corrections of an erased key.
   *
   * @param corrections those that have the erased key, from any streams
   * @param key the erasure of that key
   * @param scan how many archived headers one search may read; see {@link
   *     EventVersions.Finder#versionsOf}
   */
  static MovedVersions of(
      EventVersions.Finder finder, List<Entry> corrections, ErasureCell key, long scan) {
    Map<EventVersions.Version, Entry> moved = new LinkedHashMap<>();
    boolean complete = true;
    boolean cutOff = false;
    // The finder takes entries of one stream at a time, and returns one event for each, in
    // order.
    for (List<Entry> stream :
        corrections.stream().collect(Collectors.groupingBy(Entry::stream)).values()) {
      for (int from = 0; from < stream.size(); from += AT_ONCE) {
        List<Entry> some = stream.subList(from, Math.min(stream.size(), from + AT_ONCE));
        Iterator<EventVersions> events = finder.versionsOf(some, Map.of(), scan).iterator();
        for (Entry correction : some) {
          EventVersions event = events.next().at(key);
          complete &= event.complete();
          cutOff |= event.cutOffFromSite() && event.belongsTo(correction);
          // Versions that have the erased key themselves are left out, because the key's erasure
          // takes them anyway.
          event.takenWith(correction, ErasureReach.VERSION).stream()
              .filter(one -> !one.isCoveredBy(key))
              .forEach(one -> moved.put(one, correction));
        }
      }
    }
    return new MovedVersions(moved, complete, cutOff);
  }
}
