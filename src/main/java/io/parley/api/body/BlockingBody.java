package io.parley.api.body;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A body that the request thread reads itself. All bodies share a memory limit. A large body waits
 * for its turn once it is complete. Not thread-safe.
 */
public final class BlockingBody implements BodyObserver {
  /** A share of Payara's 200 threads. */
  private static final int MAX_WAITING = 50;

  private final LargeCalls calls;
  private final FairShares.Lease pieces;
  private final Runnable ended;
  private final CompletableFuture<Boolean> begins = new CompletableFuture<>();
  private final LargeCalls.Ticket turn;
  private long length;
  private int held;
  private boolean refused;

  /**
   * @param caller the caller whose turn a large body uses
   * @param pieces the memory limit for all bodies, in {@link BufferedBody#PIECE}s
   * @param ended runs at least once when the thread stops waiting for the body or its turn
   */
  BlockingBody(LargeCalls calls, String caller, FairShares pieces, Runnable ended) {
    this.ended = ended;
    this.calls = calls;
    this.pieces = pieces.lease(caller);
    this.turn = calls.turn(caller, () -> begins.complete(true), () -> begins.complete(false));
  }

  @Override
  public void arrived(int bytes) {
    length += bytes;
    int more = (int) ((length - 1) / BufferedBody.PIECE) - held;
    // After a refusal, the server reads the rest of the body and discards it.
    if (more > 0 && !refused) {
      if (!pieces.tryGrow(more)) {
        refused = true;
        throw BodyBuffers.full();
      }
      held += more;
    }
  }

  @Override
  public void whole() {
    if (length > LargeCalls.BYTES && !refused && !hasTurn()) {
      refused = true;
      turn.end();
      throw LargeCalls.late();
    }
    ended.run();
  }

  private boolean hasTurn() {
    if (calls.waiting() >= MAX_WAITING) {
      return false;
    }
    turn.ask();
    try {
      return begins.get(2 * LargeCalls.LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }

  /** Ends the body's turn when the request thread returns. */
  public void end() {
    ended.run();
    turn.end();
  }

  /**
   * Releases the memory when the call is answered. Until then its result may hold the bytes. For
   * any thread.
   */
  public void release() {
    pieces.release();
  }
}
