package io.parley.app.sink.service;

import io.parley.app.sink.Doubt.Cause;
import io.parley.app.sink.NoteCursors;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.json.DefinitionJson;
import io.parley.node.group.GroupService;
import io.parley.node.group.Skipped;
import io.parley.replica.WriteBatch;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The history of a sink's rewinds. A rewind gives the sink's consumer group a new start time and an
 * empty cursor, and so begins a new <b>epoch</b>. The group forgets its earlier epochs, so this
 * record keeps what was delivered and skipped in them.
 *
 * @param earliest the earliest start from which it has delivered anything
 * @param delivered its cursor in the last epoch in which it has delivered anything
 * @param skipped the entries that rewinds have passed over
 * @param skippedBefore a timestamp after all skipped entries
 */
public record Rewinds(long earliest, VersionVector delivered, Skipped skipped, long skippedBefore) {
  static final Rewinds NONE = new Rewinds(Long.MAX_VALUE, VersionVector.EMPTY, Skipped.NONE, 0);

  /**
   * Records a rewind in its sink's notes. Call it in the batch of the rewind, with the group and
   * its cursor from before. It ignores a group that belongs to no sink.
   *
   * @param overrun whether entries beyond that cursor have expired. The rewind discards the cursor,
   *     so no sender could notice that later
   */
  public static void record(
      WriteBatch batch,
      Group ended,
      VersionVector cursor,
      long start,
      Skipped skipped,
      boolean overrun) {
    GroupService.sinkOf(batch::named, ended.name())
        .ifPresent(
            sink -> {
              Notes.rewound(batch, sink, before -> before.after(ended, cursor, start, skipped));
              if (start > ended.definition().from()) {
                Notes.lateSkips(
                    batch,
                    sink,
                    new LateSkips(
                        ended.definition().from(), batch.result().version().merge(cursor)));
              }
              if (skipped.entries() > 0) {
                Notes.raise(batch, sink, Cause.SKIP, cursor);
              }
              if (overrun) {
                Notes.overrun(batch, sink);
              }
            });
  }

  /**
   * The history after one more rewind. An epoch that has delivered nothing changes neither {@code
   * earliest} nor {@code delivered}, so that two rewinds in a row do not lose them.
   *
   * @param cursor how far the ended epoch has delivered
   * @param start the new epoch's start
   * @param more the entries that this rewind skips
   */
  private Rewinds after(Group ended, VersionVector cursor, long start, Skipped more) {
    boolean progressed = cursor.size() > 0;
    // Entries that were skipped earlier are delivered after all if they lie after the new start. If
    // only some of them may, the old count stays, and is marked as inexact.
    Skipped left =
        start <= skipped.oldest()
            ? Skipped.NONE
            : new Skipped(
                skipped.entries(), skipped.exact() && start >= skippedBefore, skipped.oldest());
    return new Rewinds(
        progressed ? Math.min(earliest, ended.definition().from()) : earliest,
        progressed ? cursor : delivered,
        left.plus(more),
        more.entries() > 0 ? start : Math.min(start, skippedBefore));
  }

  /** The least timestamp of the entries that the sink was ever asked to deliver. */
  long firstStart(Group group) {
    return Math.min(group.definition().from(), Math.min(earliest, skipped.oldest()));
  }

  /** With further skipped entries, all of which are before a time. */
  Rewinds plus(Skipped more, long before) {
    return new Rewinds(earliest, delivered, skipped.plus(more), Math.max(skippedBefore, before));
  }

  static Rewinds read(String json) {
    Map<String, @Nullable Object> all = DefinitionJson.parse(json);
    ToLongFunction<String> number = name -> Long.parseLong(String.valueOf(all.get(name)));
    return new Rewinds(
        number.applyAsLong("earliest"),
        NoteCursors.decode(String.valueOf(all.get("delivered"))),
        new Skipped(
            number.applyAsLong("skipped"),
            Boolean.parseBoolean(String.valueOf(all.get("exact"))),
            number.applyAsLong("oldest")),
        number.applyAsLong("before"));
  }

  String json() {
    return DefinitionJson.object()
        .add("earliest", earliest)
        .add("delivered", NoteCursors.encode(delivered))
        .add("skipped", skipped.entries())
        .add("exact", skipped.exact())
        .add("oldest", skipped.oldest())
        .add("before", skippedBefore)
        .build()
        .toString();
  }
}
