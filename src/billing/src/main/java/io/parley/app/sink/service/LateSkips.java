package io.parley.app.sink.service;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.NoteCursors;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.json.DefinitionJson;
import io.parley.node.group.Skipped;
import io.parley.node.writer.Reports;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A reminder to count the entries that a forward rewind has skipped unnoticed.
 *
 * <p>A rewind that moves a sink's start to a later time counts the undelivered entries that it
 * skips. The node that makes the rewind may not have all of them yet. The delivering node counts
 * the rest once every node has reported since the rewind.
 *
 * @param from the start before the rewind
 * @param counted how far the rewinding node had the log, and so has counted
 */
record LateSkips(long from, VersionVector counted) {
  /** Combines the reminders of two rewinds. The result may count an entry a second time. */
  LateSkips plus(LateSkips other) {
    return new LateSkips(Math.min(from, other.from), counted.minimum(other.counted));
  }

  /**
   * Counts the skipped entries and deletes the reminder. It does nothing until all nodes have the
   * rewind.
   */
  void count(Sinks.Parts parts, String sink, Group group, Rewinds rewinds) {
    if (!new Reports(parts.writer().status(), () -> 1).isStable(group.cell().stamp())) {
      return;
    }
    // If two rewinds were concurrent, the note of the losing one may have replaced the count of the
    // winning one. So if the note shows no skipped entries, the count starts from what was
    // delivered.
    Skipped late =
        parts
            .lag()
            .before(
                group,
                from,
                rewinds.skipped().entries() == 0 ? counted.minimum(rewinds.delivered()) : counted);
    long start = group.definition().from();
    parts.commit(
        batch -> {
          Group.get(batch, group.name()).requireEpoch(group.epoch().toString());
          if (Notes.takeLateSkips(batch, sink) && late.entries() > 0) {
            Notes.rewound(batch, sink, before -> before.plus(late, start));
            Notes.raise(batch, sink, Cause.SKIP, counted.minimum(rewinds.delivered()));
          }
        });
  }

  static LateSkips read(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json);
    return new LateSkips(
        Long.parseLong(String.valueOf(all.get("from"))),
        NoteCursors.decode(String.valueOf(all.get("counted"))));
  }

  String json() {
    return DefinitionJson.object()
        .add("from", from)
        .add("counted", NoteCursors.encode(counted))
        .build()
        .toString();
  }
}
