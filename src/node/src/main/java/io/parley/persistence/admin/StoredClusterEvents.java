package io.parley.persistence.admin;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Transactions;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;

/**
 * Stores the latest {@link ClusterEvent}s that this node has seen. Any thread may read, but only
 * one at a time may write. Every method throws {@link io.parley.replica.StoreException} when the
 * database is unavailable or fails.
 */
public final class StoredClusterEvents {
  private final Transactions transactions;
  private final Reads reads;

  /** Uses the same unit and transactions as {@code JpaStore}. */
  public StoredClusterEvents(EntityManagerFactory factory, Transactions transactions) {
    this.transactions = transactions;
    this.reads = new Reads(factory);
  }

  /** Events with a number below {@code before}, the newest first. */
  public List<ClusterEvent> before(long before, int max) {
    return reads.read(
        "what happened",
        em ->
            em
                .createQuery(
                    "select e from ClusterEventRow e where e.id < :before order by e.id desc",
                    ClusterEventRow.class)
                .setParameter("before", before)
                .setMaxResults(max)
                .getResultList()
                .stream()
                .map(ClusterEventRow::event)
                .toList());
  }

  /** Appends events and keeps only the last {@code kept}. */
  public void add(List<ClusterEvent> events, int kept) {
    transactions.write(
        "write what happened",
        em -> {
          long last =
              em.createQuery("select coalesce(max(e.id), 0) from ClusterEventRow e", Long.class)
                  .getSingleResult();
          for (ClusterEvent event : events) {
            em.persist(new ClusterEventRow(++last, event));
          }
          em.createQuery("delete from ClusterEventRow e where e.id <= :old")
              .setParameter("old", last - kept)
              .executeUpdate();
        });
  }
}
