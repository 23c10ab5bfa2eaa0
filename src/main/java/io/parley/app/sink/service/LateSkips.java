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
 * The entries that a forward rewind may have skipped without counting them, because its node did
 * not have them yet. The sender counts them once every node has reported since the rewind.
 *
 * @param from the start before the rewind
 * @param counted how far that node had the log
 */
record LateSkips(long from, VersionVector counted) {
  /** For several rewinds in a row. It may count an entry that one of them has counted. */
  LateSkips plus(LateSkips other) {
    return new LateSkips(Math.min(from, other.from), counted.minimum(other.counted));
  }

  /** Does nothing before the rewind is stable. */
  void count(Sinks.Parts parts, String sink, Group group, Rewinds rewinds) {
    if (!new Reports(parts.writer().status(), () -> 1).isStable(group.cell().stamp())) {
      return;
    }
    // A concurrent rewind that has lost may have replaced the count of the one that has won.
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
