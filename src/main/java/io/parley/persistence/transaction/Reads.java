package io.parley.persistence.transaction;

import io.parley.replica.DamagedException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs reads, each with an entity manager of its own that is closed after it: nothing stays
 * managed, and nothing is shared between threads. Every statement sees what is committed.
 *
 * @param counter of a database that may lack commits for a while; reads fail then
 * @param damage is told of damaged rows
 */
public record Reads(
    EntityManagerFactory factory,
    @Nullable CommitCounter counter,
    Consumer<DamagedException> damage) {

  /** Uses a database that always has what was committed. */
  public Reads(EntityManagerFactory factory) {
    this(factory, null, e -> {});
  }

  /**
   * Returns what {@code read} returns; its failure becomes a {@link
   * io.parley.replica.StoreException}.
   */
  public <T> T read(String what, Function<EntityManager, T> read) {
    try (EntityManager em = factory.createEntityManager()) {
      return counter == null ? read.apply(em) : counter.read(em, read);
    } catch (DamagedException e) {
      damage.accept(e);
      throw e;
    } catch (RuntimeException e) {
      throw StoreFailure.of("read " + what, e);
    }
  }
}
