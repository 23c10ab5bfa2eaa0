package io.parley.persistence.view;

import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.SettingRow;
import jakarta.persistence.EntityManager;
import java.util.function.LongSupplier;

/**
 * Counts how often the store has removed or moved the end of a log, as when it resolves a fork.
 * Each such rewrite outdates the index of every view.
 */
public final class Rewrites implements LongSupplier {
  private final Reads reads;

  public Rewrites(Reads reads) {
    this.reads = reads.withoutFlush();
  }

  @Override
  public long getAsLong() {
    return reads.read("the number of rewrites", Rewrites::read);
  }

  private static long read(EntityManager em) {
    return SettingRow.content(em, SettingRow.REWRITES).map(Long::parseLong).orElse(0L);
  }

  /** Call it in the transaction that removes or moves the end of a log. */
  public static void count(EntityManager em) {
    em.merge(new SettingRow(SettingRow.REWRITES, Long.toString(read(em) + 1)));
    em.flush();
  }
}
