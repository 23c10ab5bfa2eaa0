package io.parley.persistence.cell;

import io.parley.persistence.log.EntryTable;
import io.parley.persistence.log.LogTree;
import io.parley.persistence.log.Origins;
import io.parley.replica.NamedCell;
import io.parley.replica.OriginPages;
import io.parley.replica.OriginState;
import io.parley.replica.Restamping;
import jakarta.persistence.EntityManager;
import java.util.List;

/**
 * Gives an origin's latest named cells new timestamps, within the caller's transaction. That
 * corrects writes that were made with a clock far ahead. It refuses a range with entries, because
 * those may be signed.
 */
public final class TimestampWriter {
  private final EntityManager em;
  private final Origins origins;

  public TimestampWriter(EntityManager em, Origins origins) {
    this.em = em;
    this.origins = origins;
  }

  public void write(Restamping restamping) {
    OriginState state = restamping.state();
    EntryTable table = origins.entries(em, state.origin()).orElseThrow();
    int number = table.originNo();
    if (origins.sequenceAfter(table, restamping.first() - 1) < new LogTree(table).size()) {
      throw new IllegalArgumentException(
          "Entries may be signed, so they cannot be restamped in place");
    }
    OriginPages.Read<NamedCell> moved =
        (origin, after, upTo, max, bytes) ->
            new CellReader(origins, table, Math.max(after, restamping.first() - 1))
                .named(upTo, max, bytes);
    for (List<NamedCell> page : OriginPages.of(moved, state)) {
      page.forEach(cell -> update(new CellRow(number, restamping.apply(cell))));
    }
    em.createQuery(
            "update OriginRow o set o.stamp = :stamp, o.setHash = :hash"
                + " where o.originNo = :number")
        .setParameter("stamp", state.timestamp())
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
