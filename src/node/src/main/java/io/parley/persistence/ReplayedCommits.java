package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.merkle.SetHash;
import io.parley.persistence.h2.JoinedCommits;
import io.parley.persistence.index.IndexWriter;
import io.parley.persistence.log.OpenTiles;
import io.parley.persistence.log.OriginRow;
import io.parley.persistence.log.Origins;
import io.parley.replica.Changes;
import io.parley.replica.NamedCell;
import io.parley.replica.RegisterCell;
import io.parley.replica.Stamp;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Writes the commits of redo records to the tables, in one transaction of a recovery. */
final class ReplayedCommits implements RedoRecord.Stored {
  private final EntityManager em;
  private final Origins origins;
  private final IndexWriter index;

  /** The hashes after the commits that were joined so far. */
  private final Map<Origin, SetHash> hashes = new HashMap<>();

  ReplayedCommits(EntityManager em, Origins origins, IndexWriter index) {
    this.em = em;
    this.origins = origins;
    this.index = index;
  }

  /** As {@link io.parley.persistence.h2.RedoLog.Redo#write}. */
  int write(List<byte[]> records) {
    JoinedCommits joined = new JoinedCommits();
    int count = 0;
    for (; count < records.size(); count++) {
      Commit next = RedoRecord.read(records.get(count), this);
      if (next.changesOnlyValues()) {
        joined.add(next.changes(), next.answers());
        next.changes().origins().forEach(state -> hashes.put(state.origin(), state.cells()));
      } else if (count == 0) {
        write(next);
        return 1;
      } else {
        break;
      }
    }
    Changes all = joined.all();
    write(new Commit(all, all.attached(IdempotentAnswer.class), CheckpointChanges.NONE));
    return count;
  }

  private void write(Commit commit) {
    // Detach the rows that were just read, because plain SQL will change them unseen by JPA.
    em.clear();
    new ChangeWriter(em, origins, CommittedState.UNKNOWN, new OpenTiles(), index).write(commit);
    // If this transaction fails, so does the recovery, and the next one reads the streams anew.
    index.committed();
  }

  @Override
  public SetHash cells(Origin origin) {
    return hashes.computeIfAbsent(
        origin,
        _ ->
            origins
                .number(em, origin)
                .map(number -> em.find(OriginRow.class, number))
                .orElseThrow(
                    () -> new IllegalStateException("origin " + origin + ": got none, want it"))
                .cells());
  }

  /** A dummy for a removed cell. Its row may be damaged, and the stamp is enough to delete it. */
  @Override
  public NamedCell cell(Stamp stamp) {
    return new RegisterCell(stamp, "removed", null, null);
  }
}
