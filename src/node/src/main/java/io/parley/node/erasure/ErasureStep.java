package io.parley.node.erasure;

import io.parley.replica.ErasureCell;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One piece of work that every erasure must pass at a node, such as removing its key from an index.
 * {@link ErasureTracker} runs the steps on each tick, and the status names those that are not done.
 *
 * <p>All numbers count erasures from the start of the {@link ErasureLedger}. For one thread at a
 * time.
 */
public abstract class ErasureStep {
  /** Bounds the queries of one tick. */
  private static final int AT_ONCE = 1024;

  /**
   * The most unfinished erasures that {@link #each} tries in one tick. While a node is down, none
   * may be able to finish, and every tick would repeat the work for all of them.
   */
  private static final int MAX_OPEN = 64;

  /**
   * Orders the steps. Entries and rows are deleted first, because deleting them leaves their bytes
   * in the database's files, which a later stage has to clean.
   */
  public enum Stage {
    /** Entries and replicated records. */
    LOG,
    /** What the node has made of them, such as the rows of views. */
    DERIVED,
    /** What deleted data leaves in the node's database. */
    DATABASE,
    /** Copies outside that database, such as the archive. */
    OUTSIDE
  }

  final Stage stage;
  final String kind;
  final String detail;

  /** Whether an erasure must pass all earlier steps before this one begins for it. */
  final boolean followsEarlierSteps;

  /** See {@link #reopenedWhile}. */
  BooleanSupplier reopened = () -> false;

  /**
   * @param kind its name in the API, in lower case
   * @param detail a sentence that says what remains, and what an administrator must do
   */
  ErasureStep(Stage stage, String kind, String detail, boolean followsEarlierSteps) {
    this.stage = stage;
    this.kind = kind;
    this.detail = detail;
    this.followsEarlierSteps = followsEarlierSteps;
  }

  /**
   * Does some of this step's work, and returns how many erasures have now passed it.
   *
   * @param done how many had passed it before
   * @param ready how many may pass it now, which is more than {@code done}
   */
  abstract int advance(ErasureLedger ledger, int done, int ready);

  /** Runs at every tick. A result below the ledger's size says that erased data has come back. */
  int recheck(ErasureLedger ledger) {
    return ledger.size();
  }

  /**
   * Makes even finished erasures wait for this step while a condition holds. Unlike {@link
   * #recheck}, that repeats no other step.
   */
  public ErasureStep reopenedWhile(BooleanSupplier condition) {
    reopened = condition;
    return this;
  }

  /** Forgets the work that was begun or done for later erasures. */
  void rewind(ErasureLedger ledger, int count) {}

  /** A step that waits until a condition holds for each erasure. */
  public static ErasureStep until(
      Stage stage, String kind, String detail, Predicate<ErasureCell> isDone) {
    return until(stage, kind, detail, false, isDone);
  }

  /** As {@link #until}, for the erasures that the earlier steps are done with. */
  public static ErasureStep then(
      Stage stage, String kind, String detail, Predicate<ErasureCell> work) {
    return until(stage, kind, detail, true, work);
  }

  private static ErasureStep until(
      Stage stage,
      String kind,
      String detail,
      boolean followsEarlierSteps,
      Predicate<ErasureCell> isDone) {
    return new ErasureStep(stage, kind, detail, followsEarlierSteps) {
      @Override
      int advance(ErasureLedger ledger, int done, int ready) {
        int next = done;
        while (next < Math.min(ready, done + AT_ONCE) && isDone.test(ledger.get(next))) {
          next++;
        }
        return next;
      }
    };
  }

  /** As {@link #until}, for work that should not wait until the earlier erasures are done. */
  static ErasureStep each(Stage stage, String kind, String detail, Predicate<ErasureCell> work) {
    return new ErasureStep(stage, kind, detail, false) {
      @Override
      int advance(ErasureLedger ledger, int done, int ready) {
        // Work on later erasures too, but count only those before the first unfinished one, because
        // progress is always a prefix of the ledger.
        int passed = done;
        int open = 0;
        for (int next = done; next < Math.min(ready, done + AT_ONCE) && open < MAX_OPEN; next++) {
          open += work.test(ledger.get(next)) ? 0 : 1;
          passed += open == 0 ? 1 : 0;
        }
        return passed;
      }
    };
  }

  /**
   * A step that runs one pass of some work for all erasures that the earlier steps are done with.
   *
   * @param begin asks for the pass; its result tells whether that has ended
   */
  public static ErasureStep pass(
      Stage stage, String kind, String detail, Supplier<BooleanSupplier> begin) {
    return new ErasureStep(stage, kind, detail, true) {
      private @Nullable BooleanSupplier ended;

      /*
       * The mark of the erasures that were ready when the running pass began. It covers only those.
       */
      private long target;

      @Override
      int advance(ErasureLedger ledger, int done, int ready) {
        if (ended == null) {
          ended = begin.get();
          target = ledger.mark(ready);
        }
        if (!ended.getAsBoolean()) {
          return done;
        }
        ended = null;
        return Math.max(done, Math.min(ready, ledger.count(target)));
      }

      @Override
      void rewind(ErasureLedger ledger, int count) {
        if (ledger.count(target) > count) {
          target = ledger.mark(count);
        }
      }
    };
  }
}
