package io.parley.node.group;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupDefinition;
import io.parley.replica.GroupEpoch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Where the poll of a consumer group's member begins, in each of its partitions.
 *
 * @param replay parked entries whose replay was requested. The poll delivers them before it reads
 *     on from the cursors
 * @param ahead the parked entries that lie after the cursors, so that the poll will come across
 *     them. It delivers one as a replay if its value is true, and skips it otherwise. The map is
 *     empty if the request brings its own cursors
 */
record PollStart(
    GroupEpoch epoch,
    GroupDefinition definition,
    SortedMap<Integer, VersionVector> cursors,
    List<EntryRef> replay,
    Map<EntryRef, Boolean> ahead) {
  /** Takes the request's cursors, or else the stored ones. Refuses another member's partitions. */
  static PollStart of(Group group, PollService.Request request) {
    List<Integer> owned = group.ownedBy(request.member());
    SortedMap<Integer, VersionVector> cursors = request.cursors();
    if (cursors == null) {
      return stored(group, owned);
    }
    cursors.keySet().forEach(partition -> group.requireOwner(request.member(), partition));
    cursors.forEach(group::requireUnmoved);
    return new PollStart(group.epoch(), group.definition(), cursors, request.replay(), Map.of());
  }

  private static PollStart stored(Group group, List<Integer> owned) {
    SortedMap<Integer, VersionVector> cursors = new TreeMap<>();
    List<EntryRef> replay = new ArrayList<>();
    Map<EntryRef, Boolean> ahead = new HashMap<>();
    for (int number : owned) {
      Partition partition = group.partition(number);
      VersionVector cursor = partition.latest().cursor();
      group.requireUnmoved(number, cursor);
      cursors.put(number, cursor);
      Set<FailedEntry> requested = Set.copyOf(partition.toReplay());
      for (FailedEntry parked : partition.latest().parked()) {
        if (!parked.ref().isCoveredBy(cursor)) {
          ahead.put(parked.ref(), requested.contains(parked));
        } else if (requested.contains(parked)) {
          replay.add(parked.ref());
        }
      }
    }
    return new PollStart(group.epoch(), group.definition(), cursors, replay, ahead);
  }
}
