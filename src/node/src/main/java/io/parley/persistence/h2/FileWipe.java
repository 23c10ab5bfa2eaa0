package io.parley.persistence.h2;

import io.parley.concurrent.Passes;
import io.parley.persistence.transaction.Reads;
import io.parley.persistence.transaction.WipeMark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Removes erased data from the files of an H2 database, where deleted rows otherwise linger. It
 * works while {@link WipeMark#FILES} is set, or when a pass is requested. Not thread-safe.
 *
 * <p>A <b>pass</b> is done in short steps, so that writes go on. After an erasure of Ann's entries,
 * it has four stages:
 *
 * <ol>
 *   <li>It makes H2 <b>store</b>, which is to write its changed pages to the file, and empties the
 *       redo log. Ann's data is now only in replaced pages.
 *   <li>It lists those pages as {@link DeadBytes}. It then makes H2 store in each step, until H2 no
 *       longer keeps them for running queries.
 *   <li>It zeroes them, one window at a time.
 *   <li>It empties H2's trace file, and clears the mark.
 * </ol>
 *
 * <p>If Bob's entries are erased during the third stage, his pages are not on the list. His erasure
 * gives the mark a new token, so the mark stays set, and another pass follows. A pass that is
 * interrupted, by a failure or because the database was reopened, starts again.
 */
public final class FileWipe {
  /** Erasures that follow a pass wait this many steps, and share the next one. */
  private static final int STEPS_BETWEEN_PASSES = 10;

  /** The most bytes of the file that one step covers. */
  private static final int STEP_BYTES = 256 << 20;

  /** Ends a step early on a slow disk. */
  private static final long STEP_NANOS = Duration.ofMillis(300).toNanos();

  private final H2Transactions transactions;
  private final EmbeddedDatabase database;
  private final Reads reads;
  private final Passes passes;
  private final H2Workaround sweep =
      new H2Workaround("erased data stays in the database's file", h2 -> h2.locked(this::sweep));

  /**
   * The token of {@link WipeMark#FILES} when the last pass began. Another token means a later
   * erasure, which that pass does not cover.
   */
  private String tokenOfPass = "";

  /** What the running pass has to zero. Null between passes, and after a pass was interrupted. */
  private @Nullable DeadBytes dead;

  /**
   * Whether the last call of {@link #sweep(H2Internals)} zeroed nothing. It has then just listed
   * the dead bytes, or they are still in use, or the pass was interrupted.
   */
  private boolean zeroedNothing;

  /**
   * Whether the last pass has zeroed the whole file. Only {@link #finish} may remain to be done.
   */
  private boolean swept;

  /** The number of steps that are still to be skipped. */
  private int pause;

  public FileWipe(H2Transactions transactions, Reads reads, Passes passes) {
    this.passes = passes;
    this.transactions = transactions;
    this.database = transactions.database();
    this.reads = reads;
  }

  /** Does a part of the work, if there is any. Call it every second. */
  public void step() {
    if (pause > 0) {
      pause--;
      return;
    }
    // This read fails while a reopened database lacks commits.
    String markToken = WipeMark.FILES.token(reads).orElse("");
    if (markToken.isEmpty() && !passes.isAwaited()) {
      return;
    }
    if (passes.isOvertaken()) {
      // Somebody has asked for a wipe since this pass began, and nobody waits for this pass. It
      // zeroes only what was dead at its start, so the request needs a new pass anyway, which
      // also covers what this one has left.
      dead = null;
    }
    if (dead == null && !lacksOnlyFinish(markToken)) {
      beginPass(markToken);
    }
    long began = transactions.nanoTime();
    for (int bytes = 0;
        !swept && bytes < STEP_BYTES && transactions.nanoTime() - began < STEP_NANOS;
        bytes += DeadBytes.WINDOW) {
      zeroedNothing = true;
      database.apply(sweep);
      if (zeroedNothing) {
        // Only a later store releases the dead pages, and an idle node would make none.
        transactions.store(em -> {}, false);
        return;
      }
    }
    if (swept) {
      finish();
    }
  }

  /**
   * Whether the last pass has zeroed all that is due, with no erasure or request since it began. If
   * the wipe is still due, {@link #finish} could not end it, as when a damaged redo log awaits the
   * operator. Only that is tried again, without going through the whole file once more.
   */
  private boolean lacksOnlyFinish(String markToken) {
    return swept && markToken.equals(tokenOfPass) && !passes.isAskedAgain();
  }

  private void beginPass(String markToken) {
    passes.begin();
    tokenOfPass = markToken;
    swept = false;
    transactions.storeAndEmptyRedo();
  }

  /** Lists the dead bytes at the first call of a pass, and zeroes one window at each later call. */
  private void sweep(H2Internals h2) throws ReflectiveOperationException {
    DeadBytes pass = dead;
    // The field is set again only on success, so a failure or a reopened database ends the pass.
    dead = null;
    if (pass == null) {
      dead = new DeadBytes(h2);
    } else if (pass.isOf(h2)) {
      if (!pass.isInUse()) {
        pass.zeroNext();
        zeroedNothing = false;
      }
      swept = pass.isZeroed();
      dead = swept ? null : pass;
    }
  }

  private void finish() {
    pause = STEPS_BETWEEN_PASSES;
    try {
      emptyTrace();
      if (!hasDamagedRedo()) {
        WipeMark.FILES.clear(transactions, tokenOfPass);
        passes.end();
      }
    } catch (IOException e) {
      database
          .health()
          .warn(
              "wipe",
              "erased data may remain beside "
                  + database.file()
                  + ": "
                  + e
                  + ". Check the permissions of its folder; the wipe is retried");
    }
  }

  /**
   * Empties H2's trace file, whose errors may quote rows. It is truncated instead of deleted,
   * because H2 keeps it open.
   */
  private void emptyTrace() throws IOException {
    Files.deleteIfExists(database.beside("trace.db.old"));
    Path trace = database.beside("trace.db");
    if (Files.exists(trace)) {
      try (FileChannel file = FileChannel.open(trace, StandardOpenOption.WRITE)) {
        file.truncate(0).force(true);
      }
    }
    RedoFiles.forceFolder(trace);
  }

  /**
   * Whether a damaged redo log was set aside. It may hold erased data, but also the only copy of
   * other commits, so only an operator may delete it.
   */
  private boolean hasDamagedRedo() throws IOException {
    Path redo = database.redo().toAbsolutePath();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(redo.getParent(), "*.damaged-*")) {
      for (Path file : files) {
        if (file.toString().startsWith(redo.toString())) {
          database
              .health()
              .warn("wipe", file + " may hold erased data. The wipe ends when you delete it");
          return true;
        }
      }
    }
    return false;
  }
}
