package io.parley.node;

import io.parley.node.writer.Writer;
import io.parley.replica.Store;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Verifies the store on request. Concurrent callers get the same report. Thread-safe. */
public final class Verifier {
  private final Store store;
  private final Writer writer;
  private final Executor executor;
  private final Consumer<VerificationReport> reports;
  private final AtomicReference<@Nullable CompletableFuture<VerificationReport>> running =
      new AtomicReference<>();
  private volatile @Nullable Verification current;

  Verifier(Store store, Writer writer, Executor executor, Consumer<VerificationReport> reports) {
    this.reports = reports;
    this.store = store;
    this.writer = writer;
    this.executor = executor;
  }

  public CompletionStage<VerificationReport> verify() {
    CompletableFuture<VerificationReport> mine = new CompletableFuture<>();
    CompletableFuture<VerificationReport> first = running.compareAndExchange(null, mine);
    if (first != null) {
      return first;
    }
    try {
      executor.execute(() -> run(mine));
    } catch (RuntimeException | Error e) {
      running.set(null);
      mine.completeExceptionally(e);
    }
    return mine;
  }

  private void run(CompletableFuture<VerificationReport> answer) {
    try {
      Verification started = new Verification(store, writer::state, this::withWritesBlocked);
      current = started;
      VerificationReport report = started.run();
      // The run ends before it answers, so that a caller who asks again gets a new verification.
      reports.accept(report);
      end();
      answer.complete(report);
    } catch (RuntimeException | Error e) {
      end();
      answer.completeExceptionally(e);
    }
  }

  private void end() {
    current = null;
    running.set(null);
  }

  /** How many entries the running verification has read; empty if none runs. */
  public OptionalLong progress() {
    Verification one = current;
    return one == null ? OptionalLong.empty() : OptionalLong.of(one.entriesRead());
  }

  /** Runs the check on the writer, so that nothing is written meanwhile. */
  private void withWritesBlocked(Runnable check) {
    writer
        .control(
            gossip -> {
              check.run();
              return true;
            })
        .join();
  }
}
