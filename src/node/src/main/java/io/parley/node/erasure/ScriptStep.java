package io.parley.node.erasure;

import io.parley.persistence.wipe.Marks;

/**
 * Waits until an administrator has run {@code wipe.sql}, which clears PostgreSQL's files of erased
 * bytes. The step stores the mark of the erasures that are due, which is a hash that stands for the
 * first n erasures of the {@link ErasureLedger}. The script reads that mark when it starts, and
 * stores it as done when it ends.
 */
final class ScriptStep extends ErasureStep {
  private static final String DUE = "script/due";
  private static final String DONE = "script/done";

  private final Marks marks;

  ScriptStep(Marks marks) {
    super(
        Stage.DATABASE,
        "postgresql",
        "PostgreSQL's files keep the bytes until you run wipe.sql.",
        true);
    this.marks = marks;
  }

  @Override
  int advance(ErasureLedger ledger, int done, int ready) {
    if (marks.get(DUE) != ledger.mark(ready)) {
      marks.put(DUE, ledger.mark(ready));
    }
    return Math.max(done, Math.min(ready, ledger.count(marks.get(DONE))));
  }

  @Override
  void rewind(ErasureLedger ledger, int count) {
    for (String name : new String[] {DUE, DONE}) {
      if (ledger.count(marks.get(name)) > count) {
        marks.put(name, ledger.mark(count));
      }
    }
  }
}
