package io.parley.persistence;

import io.parley.replica.CellKinds;
import io.parley.replica.CheckpointCell;
import io.parley.replica.Limits;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.Restamping;
import io.parley.replica.Stamp;
import jakarta.persistence.EntityManager;
import java.util.List;

/** The statements that replace timestamps, in one transaction. */
final class TimestampWriter {
  private final EntityManager em;
  private final Origins origins;

  TimestampWriter(EntityManager em, Origins origins) {
    this.em = em;
    this.origins = origins;
  }

  void write(Restamping restamping) {
    OriginState state = restamping.state();
    int number = origins.number(em, state.origin()).orElseThrow();
    long firstEntry = origins.sequenceAfter(em, number, restamping.first() - 1);
    em.createQuery(
            "update EntryRow e set e.stamp = e.version + :offset"
                + " where e.id >= :first and e.id <= :last")
        .setParameter("offset", restamping.offset())
        .setParameter("first", OriginKey.of(number, firstEntry))
        .setParameter("last", OriginKey.of(number, Limits.MAX_VERSION))
        .executeUpdate();
    new TileWriter(em, number, state.origin()).changed(firstEntry, state.log().size());
    OriginPages.Read<NamedCell> moved =
        (origin, after, upTo, max, bytes) ->
            new CellReader(em, origins, origin, number, Math.max(after, restamping.first() - 1))
                .named(upTo, max, bytes);
    for (List<NamedCell> page : OriginPages.of(moved, state)) {
      for (NamedCell cell : page) {
        if (!(cell instanceof CheckpointCell)) {
          Stamp stamp =
              new Stamp(cell.origin(), cell.version(), restamping.timestamp(cell.version()));
          update(new CellRow(number, CellKinds.read(stamp, cell.content())));
        }
      }
    }
    // Checkpoint cells also contain the timestamps of other cells.
    restamping.checkpoints().forEach(cell -> update(new CellRow(number, cell)));
    em.createQuery(
            "update OriginRow o set o.stamp = :stamp, o.frontier = :frontier, o.setHash = :hash"
                + " where o.originNo = :number")
        .setParameter("stamp", state.timestamp())
        .setParameter("frontier", state.log().encode())
        .setParameter("hash", state.cells().encode())
        .setParameter("number", number)
        .executeUpdate();
  }

  private void update(CellRow row) {
    em.merge(row);
    em.flush();
    em.clear();
  }
}
