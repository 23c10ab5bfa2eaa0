package io.parley.persistence.wipe;

import io.parley.persistence.h2.FileWipe;
import io.parley.persistence.h2.H2Transactions;
import io.parley.persistence.log.Origins;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.StoreFailure;
import io.parley.persistence.transaction.Transactions;
import io.parley.persistence.transaction.WipeMark;

/** Does the work that each {@link WipeMark} asks for. For one thread at a time. */
public final class Wipe {
  private final RequestWipe requests;
  private final Runnable files;

  public Wipe(Reads reads, Origins origins, Transactions transactions) {
    if (transactions instanceof H2Transactions h2) {
      requests = new RequestWipe(reads, origins, h2, WipeMark.FILES::set);
      files = new FileWipe(h2, reads)::step;
    } else {
      requests = new RequestWipe(reads, origins, transactions, em -> {});
      // The files of a database server are its administrator's.
      files =
          () ->
              WipeMark.FILES
                  .token(reads)
                  .ifPresent(token -> WipeMark.FILES.clear(transactions, token));
    }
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
