package io.parley.persistence.admin;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.Transactions;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;

/**
 * Stores this node's audit log of API calls, up to a fixed number of events. Any thread may read,
 * but only one at a time may write. Every method throws {@link io.parley.replica.StoreException}
 * when the database is unavailable or fails.
 */
public final class StoredAudit {
  private static final String STRANGER =
      "(a.caller in ('', '%s') or a.caller like '%s%%')"
          .formatted(StoredEvent.OTHERS, StoredEvent.UNPROVED);

  private final Transactions transactions;
  private final Reads reads;

  /** Uses the same unit and transactions as {@code JpaStore}. */
  public StoredAudit(EntityManagerFactory factory, Transactions transactions) {
    this.transactions = transactions;
    this.reads = new Reads(factory);
  }

  /** Events with a number below {@code before}, the newest first. */
  public List<StoredEvent> before(long before, int max) {
    return reads.read(
        "the audit",
        em ->
            em
                .createQuery(
                    "select a from AuditRow a where a.id < :before order by a.id desc",
                    AuditRow.class)
                .setParameter("before", before)
                .setMaxResults(max)
                .getResultList()
                .stream()
                .map(AuditRow::event)
                .toList());
  }

  /**
   * Appends events. Keeps at most {@code kept} events in each of three groups, so that one cannot
   * push out another: refusals of unauthenticated callers, refusals of users, and all other calls.
   */
  public void add(List<StoredEvent> events, int kept) {
    transactions.write(
        "write the audit",
        em -> {
          long last =
              em.createQuery("select coalesce(max(a.id), 0) from AuditRow a", Long.class)
                  .getSingleResult();
          for (StoredEvent event : events) {
            em.persist(new AuditRow(++last, event));
          }
          events.stream()
              .map(StoredAudit::alike)
              .distinct()
              .forEach(those -> forget(em, those, kept));
        });
  }

  /** The condition for the rows that this event may push out. */
  private static String alike(StoredEvent event) {
    if (!event.isRefusal()) {
      return "a.refusal = false";
    }
    return "a.refusal = true and "
        + (StoredEvent.isStranger(event.caller()) ? "" : "not ")
        + STRANGER;
  }

  private static void forget(EntityManager em, String those, int kept) {
    em.createQuery("select a.id from AuditRow a where " + those + " order by a.id desc", Long.class)
        .setFirstResult(kept)
        .setMaxResults(1)
        .getResultStream()
        .findFirst()
        .ifPresent(
            old ->
                em.createQuery("delete from AuditRow a where " + those + " and a.id <= :old")
                    .setParameter("old", old)
                    .executeUpdate());
  }
}
