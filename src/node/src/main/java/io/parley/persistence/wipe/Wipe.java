package io.parley.persistence.wipe;

import io.parley.concurrent.Passes;
import io.parley.persistence.h2.FileWipe;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;
import java.util.function.BooleanSupplier;

/**
 * Removes the traces that an erasure leaves outside the entries' rows: the hashes of requests
 * ({@link RequestWipe}), and the dead bytes in an H2 database's files ({@link FileWipe}). A {@link
 * WipeMark} says which of them is due. Not thread-safe.
 */
public final class Wipe {
  private final RequestWipe requests;
  private final Runnable files;
  private final Passes filePasses = new Passes();

  public Wipe(Reads reads, Origins origins, Transactions transactions) {
    if (transactions instanceof H2Transactions h2) {
      requests = new RequestWipe(reads, origins, h2, WipeMark.FILES::set);
      files = new FileWipe(h2, reads, filePasses)::step;
    } else {
      requests = new RequestWipe(reads, origins, transactions, em -> {});
      // The node cannot reach the files of a database server, so its administrator must wipe
      // them. The pass only clears the mark, so that the erasure does not wait for it.
      files =
          () -> {
            filePasses.begin();
            WipeMark.FILES
                .token(reads)
                .ifPresent(token -> WipeMark.FILES.clear(transactions, token));
            filePasses.end();
          };
    }
  }

  /** Asks for a pass over the idempotency keys, from any thread. See {@link Passes#ask}. */
  public BooleanSupplier requests() {
    return requests.passes.ask();
  }

  /** The same for the files of an embedded database. */
  public BooleanSupplier files() {
    return filePasses.ask();
  }

  /**
   * Does a part of the work. Call it every second.
   *
   * @throws io.parley.replica.StoreException if the database fails; a later step goes on
   */
  public void step() {
    try {
      requests.step();
      files.run();
    } catch (RuntimeException e) {
      throw StoreFailure.of("wipe erased data", e);
    }
  }
}
