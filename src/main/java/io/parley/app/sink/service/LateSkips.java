package io.parley.app.sink.service;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.json.DefinitionJson;
import io.parley.node.group.Skipped;
import io.parley.node.writer.Reports;
import io.parley.replica.CursorText;
import java.nio.ByteBuffer;
import java.util.Base64;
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
          }
        });
  }

  static LateSkips read(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json);
    byte[] counted = Base64.getUrlDecoder().decode(String.valueOf(all.get("counted")));
    return new LateSkips(
        Long.parseLong(String.valueOf(all.get("from"))),
        CursorText.decode(ByteBuffer.wrap(counted)));
  }

  String json() {
    return DefinitionJson.object()
        .add("from", from)
        .add("counted", CursorText.encode(Rewinds.sample(counted)))
        .build()
        .toString();
  }
}
