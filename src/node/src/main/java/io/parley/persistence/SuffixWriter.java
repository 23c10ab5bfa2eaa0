package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.persistence.cell.CellReader;
import io.parley.persistence.cell.TimestampWriter;
import io.parley.persistence.index.IndexTruncation;
import io.parley.persistence.index.IndexWriter;
import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.OpenTiles;
import io.parley.persistence.log.OriginKey;
import io.parley.persistence.log.OriginRow;
import io.parley.persistence.log.Origins;
import io.parley.persistence.log.PruningTable;
import io.parley.persistence.lookup.EntryLookup;
import io.parley.persistence.transaction.Statements;
import io.parley.replica.Entry;
import io.parley.replica.OriginState;
import io.parley.replica.Reissue;
import io.parley.replica.Truncation;
import jakarta.persistence.EntityManager;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Rewrites the end of an origin's log, within the caller's transaction. {@link #truncate} deletes
 * the last writes, as when a fork is resolved. {@link #reissue} first copies the entries to a new
 * incarnation. Both also correct the index and the stored responses to idempotency keys.
 */
record SuffixWriter(EntityManager em, Origins origins, IndexWriter index, EntryLookup lookup) {
  void truncate(Truncation truncation) {
    OriginState state = truncation.state();
    EntryTable table = table(state.origin());
    // No entry gets a copy in this transaction. A fork's resolution has written its copies
    // earlier, so they must be searched for in the node's other incarnations.
    removeEntries(
        state,
        state.version(),
        sequence -> false,
        () -> EntryCopies.find(origins, table, state.timestamp()));
    // Delete the origin's named cells above its new version. The next origin's keys bound them.
    Statements.update(
        em,
        "delete from parley_cell where id > ? and id < ?",
        OriginKey.of(table.originNo(), state.version()),
        OriginKey.of(table.originNo() + 1, 0));
    GlobalCheckpoints.write(em, CheckpointChanges.of(truncation));
    index.load(em);
  }

  void reissue(Reissue reissue) {
    OpenTiles tiles = new OpenTiles();
    reissue.copy(
        this::entries,
        copies -> {
          new ChangeWriter(em, origins, CommittedState.UNKNOWN, tiles, index)
              .write(new Commit(copies, List.of(), CheckpointChanges.NONE));
          // Otherwise the index would add this page to the stream totals again with the next one.
          index.forget();
        });
    // The old origin now ends before the first original. The bits of uncopied() count from
    // there, so the log's new size is subtracted from a sequence to find its bit.
    OriginState ended = reissue.restamping().state();
    removeEntries(
        ended,
        reissue.restamping().first() - 1,
        sequence -> !reissue.uncopied().get(Math.toIntExact(sequence - ended.log().size())),
        () ->
            EntryCopies.in(
                table(ended.origin()),
                table(reissue.successor()),
                ended.log().size(),
                reissue.uncopied()));
    new TimestampWriter(em, origins).write(reissue.restamping());
    index.load(em);
  }

  /**
   * Deletes the entries beyond a log's new end, and stores the origin's new state. The responses
   * and the index come first, because they need to read those entries.
   *
   * @param left the origin's state afterwards
   * @param afterVersion all removed entries have a higher version
   * @param moved whether the entry with a sequence has got a copy in this transaction
   * @param copies finds the copies, if a stored response names a removed entry
   */
  private void removeEntries(
      OriginState left, long afterVersion, LongPredicate moved, Supplier<EntryCopies> copies) {
    EntryTable table = table(left.origin());
    if (left.log().size() < new LogTree(table).size()) {
      new AnswerMover(table, left.log().size(), copies).run();
    }
    new IndexTruncation(lookup, table, left.log().size(), moved)
        .run(CellReader.entryPages(origins, table, afterVersion));
    index.forget();
    table.truncate(left.log().size());
    em.merge(new OriginRow(table.originNo(), left));
    PruningTable.write(em, table.originNo(), left.pruning());

    em.flush();
    em.clear();
  }

  private List<Entry> entries(Origin origin, long after, long upTo, int max, long bytes) {
    return new CellReader(origins, table(origin), after).entries(upTo, max, bytes);
  }

  private EntryTable table(Origin origin) {
    return origins.entries(em, origin).orElseThrow();
  }
}
