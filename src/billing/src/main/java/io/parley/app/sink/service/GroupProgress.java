package io.parley.app.sink.service;

import io.parley.app.sink.TargetException;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.GroupRefusedException;
import io.parley.node.writer.Operation;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.PartitionCheckpoint;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Records in a sink's consumer group which entries its target has taken or refused. */
record GroupProgress(Sinks.Parts parts, String sink, Group group) {

  /**
   * Parks a refused entry, which keeps it for a later replay. If the group has no room for it, this
   * fails as an outage, so that the cursor does not pass the entry.
   *
   * @param aside the entry that an administrator has asked to park
   */
  void park(EntryRef entry, String error, @Nullable EntryRef aside) throws TargetException {
    Operation<FailedEntry> failing =
        parts.groups().failing(group, group.epoch().toString(), parts.self(), entry, error);
    try {
      parts.commit(
          batch -> {
            failing.stage(batch);
            if (entry.equals(aside)) {
              Notes.setAside(batch, sink, null);
            }
          });
    } catch (GroupRefusedException e) {
      if (e.reason() != GroupRefusedException.Reason.TOO_MANY) {
        throw e;
      }
      throw TargetException.outage(
          "The target has refused %d entries, which is the limit. Replay or discard the parked ones"
              .formatted(PartitionCheckpoint.MAX_FAILED),
          e);
    }
  }

  /**
   * Stores the new cursor, and settles replays and discards. It writes nothing if there is no
   * change.
   */
  void acknowledge(VersionVector before, VersionVector cursor, Set<EntryRef> replayed) {
    // Another sender may have moved a table's cursor beyond this node's log, but a node may only
    // store a group's cursor if it has everything that the cursor covers.
    VersionVector here = cursor.minimum(parts.writer().state().version());
    // A sink's group has a single partition, whose number is 0.
    if (before.covers(here) && replayed.isEmpty() && group.partition(0).toDiscard().isEmpty()) {
      return;
    }
    parts.commit(
        batch ->
            parts
                .groups()
                .progress(batch, group.name(), group.epoch().toString(), parts.self())
                .acknowledge(Map.of(0, here), replayed));
  }
}
