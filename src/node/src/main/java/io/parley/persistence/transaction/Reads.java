package io.parley.persistence.transaction;

import io.parley.replica.DamagedException;
import io.parley.replica.StoreException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs reads, each with an entity manager of its own that is closed after it: nothing stays
 * managed, and nothing is shared between threads. Every statement sees what is committed.
 *
 * @param counter of a database that may lack commits for a while; reads fail then
 * @param damage is told of damaged rows
 * @param prunings how many commits that remove bodies or entries have begun and ended: odd during
 *     one
 * @param deferred is flushed before each read
 * @param count is told of each read
 */
public record Reads(
    EntityManagerFactory factory,
    @Nullable CommitCounter counter,
    Consumer<DamagedException> damage,
    LongSupplier prunings,
    Deferred deferred,
    ReadCount count) {
  /**
   * The most attempts of one read. It is high because several cuts in a row may each delete the
   * rows that a reader at the start of a log is about to read.
   */
  private static final int ATTEMPTS = 32;

  /** A failure that repeats this often with the same message is real, even during removals. */
  private static final int REPEATS_OF_DAMAGE = 3;

  /** Uses a database that always has what was committed. */
  public Reads(EntityManagerFactory factory) {
    this(factory, null, e -> {}, () -> 0, Deferred.NONE, new ReadCount());
  }

  /** For rows that no deferred commit changes. */
  public Reads withoutFlush() {
    return new Reads(factory, counter, damage, prunings, Deferred.NONE, count);
  }

  /**
   * Returns what {@code read} returns; its failure becomes a {@link
   * io.parley.replica.StoreException}. A read that fails while a log is pruned runs again.
   */
  public <T> T read(String what, Function<EntityManager, T> read) {
    count.begin();
    try {
      deferred.flush();
      try (EntityManager em = factory.createEntityManager()) {
        return retrying(em, read);
      }
    } catch (DamagedException e) {
      damage.accept(e);
      throw e;
    } catch (RuntimeException e) {
      throw StoreFailure.of("read " + what, e);
    } finally {
      count.end();
    }
  }

  /**
   * Repeats a read that failed while entries were being removed. Rows that vanish between two
   * statements look like damage, but only real damage keeps failing in the same way.
   */
  private <T> T retrying(EntityManager em, Function<EntityManager, T> read) {
    String failure = null;
    int repeats = 0;
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      long before = prunings.getAsLong();
      try {
        return counter == null ? read.apply(em) : counter.read(em, read);
      } catch (StoreException e) {
        boolean raced = before % 2 != 0 || before != prunings.getAsLong();
        repeats = Objects.equals(failure, e.getMessage()) ? repeats + 1 : 0;
        if (!raced || repeats == REPEATS_OF_DAMAGE) {
          throw e;
        }
        failure = e.getMessage();
        em.clear();
      }
    }
    throw new StoreException(
        "Entries are being removed faster than they can be read; try again", null);
  }
}
