package io.parley.client.internal.write;

import io.parley.client.NotReplicatedException;
import io.parley.client.ParleyException;
import io.parley.client.RefusedException;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.BatchJson;
import io.parley.client.internal.http.Route;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.operation.Operation;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * A pending write, named after the line that it takes in the body of a batch request. It tracks the
 * attempts to send a {@link Write}, and completes once, with the node's response or a failure.
 * Thread-safe.
 *
 * <p>A write is <b>doubtful</b> once a node may have taken it without confirming that. It may then
 * be repeated only in a way that a node recognizes (see {@link Repetition}), and at its timeout it
 * fails as unconfirmed instead of unavailable.
 */
public final class Line {
  /** How a node recognizes a retried write. */
  public enum Repetition {
    /** By the number of its request in a lane. */
    LANE,
    /** By a key of its own. */
    OWN_KEY,
    /** As {@link #OWN_KEY}, but its caller prefers a duplicate to an unknown outcome. */
    AT_LEAST_ONCE,
    /** By its identity, at any node. */
    IDENTITY
  }

  /** An upper bound on the bytes that a node needs to remember a name, besides its characters. */
  private static final int NAME_OVERHEAD = 40;

  private static final int MAX_UTF8_BYTES_PER_CHAR = 3;

  /** The write is encoded once, by the caller's thread, and its operations are not kept. */
  private final byte[] json;

  private final Repetition repetition;

  /** The number of operations of an atomic batch; 0 for any other write. */
  private final int atomicLines;

  private final boolean canFailOver;
  private final int rememberedBytes;
  private final Duration timeout;
  private final long deadline;
  private final Endpoints endpoints;

  /**
   * Ends with the result, or is cancelled at the timeout or by an interrupt. Callers get another
   * future; see {@link #answer()}.
   */
  private final CompletableFuture<String> answer = new CompletableFuture<>();

  /** The node that has or may have the write. */
  private volatile Route.@Nullable Target node;

  private volatile boolean doubtful;

  /** How often it has gone to another node while it was doubtful. */
  private final AtomicInteger moves = new AtomicInteger();

  /** When it began to wait for its present node, by {@link System#nanoTime}. */
  private volatile long waitingSince = System.nanoTime();

  /** The most lines that a request with this line may have. */
  private volatile int maxBatchLines = Integer.MAX_VALUE;

  private volatile boolean ungrouped;

  /** Why the latest attempt has failed. */
  private volatile @Nullable Throwable lastFailure;

  private volatile @Nullable InterruptedException interrupt;

  /** The node's answer, recorded before the application gets it. */
  private volatile @Nullable String responseBody;

  /** Set if the node has stored the write, but too few of its peers have confirmed it. */
  private volatile @Nullable NotReplicatedException belowLevel;

  /**
   * @param endpoints the nodes that may get it
   */
  public Line(Write write, Duration timeout, Endpoints endpoints) {
    this.endpoints = endpoints;
    this.timeout = timeout;
    this.deadline = System.nanoTime() + timeout.toNanos();
    this.json = BatchJson.lines(write.operations());
    this.repetition = write.repetition();
    this.atomicLines = write.atomic() ? write.operations().size() : 0;
    boolean all = true;
    int remembered = 0;
    for (Operation operation : write.operations()) {
      all &= operation.canFailOver();
      int chars = operation.rememberedChars();
      remembered += chars == 0 ? 0 : NAME_OVERHEAD + MAX_UTF8_BYTES_PER_CHAR * chars;
    }
    this.canFailOver = all || repetition == Repetition.AT_LEAST_ONCE;
    this.rememberedBytes = remembered;
  }

  Repetition repetition() {
    return repetition;
  }

  /** Whether a node recognizes its repeat only by the lane of its request. */
  boolean needsLane() {
    return repetition() == Repetition.LANE;
  }

  /** Whether every node recognizes its repeat. */
  boolean hasIdentity() {
    return repetition() == Repetition.IDENTITY;
  }

  /** Whether the write waits for the node that may have taken it, because only that has its key. */
  boolean isPinned() {
    return doubtful && !hasIdentity();
  }

  /** Whether it has been waiting for its present node for this long. */
  boolean hasWaited(Duration time) {
    return !isDone() && System.nanoTime() - waitingSince >= time.toNanos();
  }

  /**
   * Whether it should leave a node that is alive, but slow. Another node must be able to confirm
   * it. Each gets one chance, because the link may be what is slow.
   */
  boolean mayLeaveSlowNode() {
    return canFailOver && moves.get() < endpoints.all().size() - 1;
  }

  Duration timeout() {
    return timeout;
  }

  long nanosLeft() {
    return deadline - System.nanoTime();
  }

  /** At most how much room its names take at a node that takes it over. */
  int rememberedBytes() {
    return rememberedBytes;
  }

  /** The bytes of its JSON. */
  public int size() {
    return json.length;
  }

  boolean isAtomic() {
    return atomicLines > 0;
  }

  /** Whether it is an atomic batch that is sent as a group, among other writes. */
  boolean isGroup() {
    return isAtomic() && !ungrouped;
  }

  /** Makes an atomic batch a request of its own from now on. */
  void ungroup(Throwable why) {
    ungrouped = true;
    halveBatch(1, why);
  }

  /** How many lines of JSON it takes in a request. */
  int jsonLines() {
    return atomicLines + 1;
  }

  /** When the application made the write, by {@link System#nanoTime}. */
  long created() {
    return deadline - timeout.toNanos();
  }

  void writeTo(ByteArrayOutputStream body) {
    if (isGroup()) {
      body.writeBytes(BatchJson.groupOf(atomicLines));
    }
    body.writeBytes(json);
  }

  /**
   * Starts the timeout, and returns the body of the response or a {@link ParleyException}. A
   * response that was recorded before the timeout still counts. Call it once.
   */
  public CompletableFuture<String> answer() {
    CompletableFuture<String> ended = new CompletableFuture<>();
    Threads.Timer timer =
        endpoints.threads().schedule(Duration.ofNanos(nanosLeft()), () -> answer.cancel(false));
    var _ =
        answer.whenComplete(
            (body, failure) -> {
              timer.cancel();
              if (failure == null) {
                ended.complete(body);
              } else if (answer.isCancelled()) {
                complete(ended);
              } else {
                ended.completeExceptionally(failure);
              }
            });
    return ended;
  }

  private void complete(CompletableFuture<String> ended) {
    String body = responseBody;
    if (body == null) {
      ended.completeExceptionally(late());
    } else if (belowLevel != null) {
      ended.completeExceptionally(belowLevel);
    } else {
      ended.complete(body);
    }
  }

  /**
   * Returns the failure of a write that ends without a result, which depends on whether a node may
   * have it.
   */
  private ParleyException late() {
    Route.Target taker = node;
    if (interrupt != null) {
      return taker == null
          ? new UnavailableException("the write was interrupted before a node took it", interrupt)
          : new UnconfirmedException(taker.address(), interrupt);
    }
    return taker == null
        ? Endpoints.unavailable("no node has taken the write in time", endpoints.all(), lastFailure)
        : new UnconfirmedException(taker.address(), lastFailure);
  }

  boolean isDone() {
    return answer.isDone();
  }

  int maxBatchLines() {
    return maxBatchLines;
  }

  /** Halves this line's batch size after one line made the whole batch fail. */
  void halveBatch(int together, Throwable why) {
    maxBatchLines = (together + 1) / 2;
    notTaken(why);
  }

  /**
   * Assigns the write to a node. Returns false if it has ended: a write reported as not taken must
   * never be sent.
   */
  boolean sentTo(Route.Target target) {
    if (!doubtful) {
      waitingSince = System.nanoTime();
    } else if (!target.equals(node)) {
      waitingSince = System.nanoTime();
      moves.incrementAndGet();
    }
    // Set the node before checking for the end. A timeout in between then reports the write as
    // unconfirmed, and never as not taken.
    node = target;
    return !answer.isDone();
  }

  /**
   * Whether the write may be sent to this target. A doubtful write with its own key may go only to
   * the incarnation that may have taken it, because a new one may have lost the key while its peers
   * have the write.
   */
  boolean mayGoTo(Route.Target target) {
    Route.Target taker = node;
    return !doubtful
        || repetition() != Repetition.OWN_KEY
        || taker == null
        || taker.name().equals(target.name());
  }

  /** Ends the write as its timeout would, because its caller no longer waits. */
  public void interrupt(InterruptedException why) {
    interrupt = why;
    answer.cancel(false);
  }

  /** Ends the write as its timeout would, because no further attempt is to follow. */
  void giveUp() {
    answer.completeExceptionally(late());
  }

  /** Records the node's answer. {@link #done} follows, perhaps after other work. */
  void recordResponse(String body, @Nullable NotReplicatedException belowLevel) {
    this.belowLevel = belowLevel;
    responseBody = body;
  }

  /** Completes the write with the recorded answer. */
  void done() {
    complete(answer);
  }

  /** Records that no earlier attempt has taken effect. */
  void clearDoubt() {
    doubtful = false;
  }

  /**
   * Ends the write with a refusal. If an earlier attempt may have taken effect, it ends as
   * unconfirmed instead.
   */
  void refused(RefusedException why) {
    lastFailure = why;
    answer.completeExceptionally(doubtful ? late() : why);
  }

  /** Whether a node may have taken the write. */
  boolean isDoubtful() {
    return doubtful;
  }

  /** Records that the node did not take the write this time. */
  void notTaken(Throwable why) {
    lastFailure = why;
    if (!doubtful) {
      node = null;
    }
  }

  /** Records that the node may have taken the write. */
  void doubt(Throwable why) {
    lastFailure = why;
    doubtful = true;
  }
}
