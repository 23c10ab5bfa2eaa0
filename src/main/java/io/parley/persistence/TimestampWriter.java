package io.parley.persistence;

import io.parley.replica.CheckpointCell;
import io.parley.replica.Limits;
import io.parley.replica.OriginState;
import io.parley.replica.Restamping;
import jakarta.persistence.EntityManager;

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
    em.createQuery(
            "update CellRow c set c.stamp = c.id - :least + :offset"
                + " where c.id >= :first and c.id <= :last")
        .setParameter("least", OriginKey.of(number, 0))
        .setParameter("offset", restamping.offset())
        .setParameter("first", OriginKey.of(number, restamping.first()))
        .setParameter("last", OriginKey.of(number, Limits.MAX_VERSION))
        .executeUpdate();
    // Checkpoint cells also contain the timestamps of other cells.
    for (CheckpointCell cell : restamping.checkpoints()) {
      em.createQuery("update CellRow c set c.content = :content where c.id = :id")
          .setParameter("content", cell.content())
          .setParameter("id", OriginKey.of(number, cell.version()))
          .executeUpdate();
    }
    em.createQuery(
            "update OriginRow o set o.stamp = :stamp, o.frontier = :frontier, o.setHash = :hash"
                + " where o.originNo = :number")
        .setParameter("stamp", state.timestamp())
        .setParameter("frontier", state.log().encode())
        .setParameter("hash", state.cells().encode())
        .setParameter("number", number)
        .executeUpdate();
  }
}
