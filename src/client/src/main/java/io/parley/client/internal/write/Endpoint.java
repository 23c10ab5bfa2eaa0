package io.parley.client.internal.write;

import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.internal.http.Attempts;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.http.Levels;
import io.parley.client.internal.http.Route;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The queue of writes for one node at one replication level. Writes that arrive while requests are
 * open go together in the next request. Thread-safe.
 *
 * <p>An endpoint has a {@link Route}, which finds the node, and a {@link Health}, which says
 * whether the node is up. {@link BatchOutcomes} decides about each write when its request ends.
 * When the node fails, the writes divide:
 *
 * <ul>
 *   <li>A write that the node cannot have taken is <b>handed over</b> to another endpoint at once.
 *       So is an append with an identity, because every node recognizes its repeat.
 *   <li>Any other write that the node may have taken is <b>stranded</b>. It waits for a retry here,
 *       because only this node can tell why it has refused a condition. But if the {@link Watchdog}
 *       finds the node failed and another healthy, the write fails over, or else ends unconfirmed.
 * </ul>
 *
 * <p>After a response, the endpoint <b>lingers</b> for up to 5 ms, so that the callers that it has
 * just released can join the next request.
 */
public final class Endpoint {
  /**
   * The timeout of a request. It exceeds the 30 s after which a node gives up on its database and
   * responds with an error.
   */
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(35);

  /**
   * How long requests from before a failure stay open after the recovery. A node that has only
   * paused responds within this time.
   */
  private static final Duration GRACE = Duration.ofSeconds(5);

  /**
   * The longest wait for more writes. It suffices for hundreds of callers to get their results and
   * write again.
   */
  private static final Duration LINGER = Duration.ofMillis(5);

  private final Route route;
  private final ReplicationLevel level;
  private final Calls calls;
  private final Endpoints endpoints;
  private final Health health;
  private final Watchdog watchdog;
  private final Slack slack = new Slack();

  /** Whether the first probe, which finds out which node this is, is under way. */
  private final AtomicBoolean identifying = new AtomicBoolean();

  private final SendQueue queue = new SendQueue();

  /** When the last response came, by {@link System#nanoTime}. */
  private long lastResponseAt = System.nanoTime();

  /**
   * How many writes were open at the last response, which is about the number of calling threads.
   */
  private int callers;

  /** How many callers the last response has released, and have not written again yet. */
  private int released;

  private int linesUnderWay;

  /** The number of requests begun. */
  private int begun;

  /**
   * The value of {@link #begun} for which a timer will end the lingering, or -1 if no timer is set.
   */
  private int lingerTimerFor = -1;

  private record OpenRequest(Batch batch, CompletableFuture<?> response) {}

  /** Each has a key of its own, because hashing a batch would take long. */
  private final Map<Object, OpenRequest> underWay = new ConcurrentHashMap<>();

  Endpoint(Route route, Calls calls, Endpoints endpoints) {
    this.route = route;
    this.level = endpoints.level();
    this.calls = calls;
    this.endpoints = endpoints;
    this.watchdog = new Watchdog(this, endpoints, calls);
    this.health =
        new Health(
            route,
            calls.threads(),
            Levels.needsPeers(level),
            () -> {
              handOver();
              watchdog.alarm();
            },
            this::recovered);
  }

  private void recovered(Optional<Throwable> refusal) {
    // The waiting writes get the probe's refusal, such as of a wrong password. Setting the flag
    // keeps sendNext from probing again, which would not help: a node that throttles logins would
    // not repeat that refusal so soon.
    boolean refused = refusal.isPresent() && identifying.compareAndSet(false, true);
    giveUpLater();
    sendNext();
    endpoints.unpark();
    if (refused) {
      identified(refusal.orElseThrow());
    }
  }

  /** Cancels requests from before a failure after a grace period. They may never be answered. */
  private void giveUpLater() {
    underWay.values().forEach(open -> cancelAfter(open.response(), GRACE));
  }

  private void cancelAfter(CompletableFuture<?> request, Duration delay) {
    var _ = calls.ifOpenAfter(delay, request).thenRun(() -> request.cancel(true));
  }

  public URI node() {
    return route.address();
  }

  public Route route() {
    return route;
  }

  /** Whether new calls may go to the node. */
  public boolean isUp() {
    return health.isUp();
  }

  /** Marks the node as down after an unanswered read. Writes may not have noticed the failure. */
  public void failedToAnswer() {
    health.fail();
  }

  /** Records that the node has responded to a request outside this endpoint's queue. */
  public void hasRead() {
    health.succeeded();
    route.refresh();
  }

  /**
   * Fails an open request with an {@link AbandonedException} if the node is dead or frozen, while
   * another is healthy. A node that is only busy may take its time.
   *
   * @return the request
   */
  public <T> CompletableFuture<T> watch(CompletableFuture<T> request) {
    watchdog.watch(request, Watchdog.State.SILENT);
    return request;
  }

  /** As {@link #watch}, for a series of retries, which also ends if the node is not ready. */
  public <T> CompletableFuture<T> watchRetries(CompletableFuture<T> retries) {
    watchdog.watch(retries, Watchdog.State.NOT_READY);
    return retries;
  }

  /** Whether both are known to lead to the same node. */
  boolean isAt(Endpoint other) {
    return equals(other) || (!route.node().isEmpty() && route.node().equals(other.route.node()));
  }

  /** Records what a probe has found while another node was failing. */
  void found(Watchdog.State state) {
    if (state == Watchdog.State.READY) {
      health.recover(Optional.empty());
    } else if (state == Watchdog.State.SILENT) {
      health.fail();
    }
  }

  /** Starts the watchdog for writes that have no open request. */
  void wake() {
    watchdog.wake();
  }

  private synchronized List<Batch> stranded() {
    return queue.stranded();
  }

  /** Whether writes wait for this very node without an open request. */
  boolean hasStranded() {
    return !stranded().isEmpty() || endpoints.hasParkedForOneNode();
  }

  /** Whether some writes have waited so long that they may leave. */
  boolean hasOverdue() {
    return underWay.values().stream().anyMatch(open -> leavesSlowNode(open.batch()))
        || stranded().stream().anyMatch(Batch::isOverdue)
        || endpoints.hasParkedForOneNode();
  }

  /** A request that waits for peers may be slow at any node. */
  private boolean leavesSlowNode(Batch batch) {
    return !Levels.needsPeers(level) && batch.isOverdue() && batch.mayLeaveSlowNode();
  }

  /** Moves or ends the writes that should not wait any longer for a node in this state. */
  void leaveFor(Endpoint healthy, Watchdog.State state) {
    boolean silent = state == Watchdog.State.SILENT;
    if (silent) {
      endpoints.markSilent(this);
    }
    // The writes of these requests are then handed over, or stranded.
    for (OpenRequest open : underWay.values()) {
      if (silent || leavesSlowNode(open.batch())) {
        open.response().completeExceptionally(new AbandonedException(node()));
      }
    }
    boolean ready = state == Watchdog.State.READY;
    List<Batch> leaving;
    synchronized (this) {
      leaving =
          queue.takeStranded(
              batch -> silent || (batch.isOverdue() && (!ready || batch.mayLeaveSlowNode())));
    }
    if (!leaving.isEmpty()) {
      health.fail();
      leaving.forEach(batch -> move(batch, healthy));
    }
    if (!ready) {
      endpoints.giveUpParkedForOneNode();
    }
  }

  private void move(Batch batch, Endpoint healthy) {
    Line first = batch.lines().getFirst();
    if (first.repetition() == Line.Repetition.AT_LEAST_ONCE) {
      endpoints.dispatch(first);
    } else if (!endpoints.isForOneNode()
        && batch.attempts().filter(Attempts::canFailOver).isPresent()) {
      healthy.repeat(batch);
      healthy.sendNext();
    } else {
      batch.giveUp(calls);
    }
  }

  /** Takes a write, unless the node is down. */
  boolean offer(Line line) {
    if (!health.isUp()) {
      return false;
    }
    synchronized (this) {
      queue.add(line);
      released = Math.max(0, released - 1);
    }
    if (line.isPinned()) {
      wake();
    }
    sendNext();
    // The node may have gone down between the checks, and its handover missed this write.
    handOverIfDown();
    return true;
  }

  void handOverIfDown() {
    if (!health.isUp()) {
      handOver();
    }
  }

  private void handOver() {
    takeFree().forEach(endpoints::dispatch);
  }

  /** Removes and returns the queued writes that are not pinned to this node. */
  private synchronized List<Line> takeFree() {
    return queue.takeFree();
  }

  /** Finds the node before the first write, because a retry must name it. */
  private void identify() {
    if (health.isUp() && identifying.compareAndSet(false, true)) {
      var _ = watch(route.probe().copy()).whenComplete((ready, failure) -> identified(failure));
    }
  }

  /**
   * Sends the waiting writes after the first probe. If that has failed, they get its final refusal,
   * or else go to other nodes.
   */
  private void identified(@Nullable Throwable failure) {
    identifying.set(false);
    if (failure == null) {
      sendNext();
      return;
    }
    Throwable why = Calls.cause(failure);
    List<Line> waiting = takeFree();
    if (why instanceof RefusedException refusal && !Calls.isTemporary(refusal)) {
      waiting.forEach(line -> line.refused(calls.failures().copy(refusal)));
    } else {
      health.fail();
      waiting.forEach(line -> line.notTaken(why));
      waiting.forEach(endpoints::dispatch);
    }
  }

  private void sendNext() {
    if (route.target() == null) {
      identify();
      return;
    }
    for (Sending one = next(); one != null; one = next()) {
      send(one.batch(), one.target(), one.generation());
    }
  }

  /** A batch to send, with the node's current generation. */
  private record Sending(Batch batch, Route.Target target, int generation) {}

  /** The next batch; null if none may be sent now. */
  private synchronized @Nullable Sending next() {
    while (!queue.isEmpty() && !lingers()) {
      int generation = health.begin();
      if (generation == Health.NOT_NOW) {
        break;
      }
      Route.Target target = Objects.requireNonNull(route.target());
      Batch batch = queue.next().sentTo(target, slack.get(), calls);
      if (!batch.isEmpty()) {
        begun++;
        linesUnderWay += batch.lines().size();
        return new Sending(batch, target, generation);
      }
      health.end(generation);
    }
    return null;
  }

  /**
   * Whether to wait for more writes from callers that have just got their results, because one
   * request costs the node as much as many writes within it. The wait ends when half of the callers
   * have written again, or {@link #LINGER} after the last response. A batch that must be repeated
   * never waits. If it returns true, a timer is set to end the wait.
   */
  private boolean lingers() {
    if (queue.repeats()
        || queue.size() >= Math.min(callers / 2, SendQueue.MAX_LINES)
        || System.nanoTime() - lastResponseAt > LINGER.toNanos()) {
      return false;
    }
    if (lingerTimerFor != begun) {
      lingerTimerFor = begun;
      int now = begun;
      calls.threads().schedule(LINGER, () -> lingerNoMore(now));
    }
    return true;
  }

  private void lingerNoMore(int since) {
    synchronized (this) {
      // A request has begun since the timer was set, so that wait is over already.
      if (since != begun) {
        return;
      }
      // Another response may have arrived meanwhile, and would prolong the wait. Backdating it
      // makes lingers() return false. The next wait gets its own timer.
      lastResponseAt -= LINGER.toNanos();
      lingerTimerFor = -1;
    }
    sendNext();
  }

  private synchronized void hasAnswered(int lines) {
    long now = System.nanoTime();
    // Without those on their way back, each request would have fewer writes than the last.
    int returning = now - lastResponseAt > LINGER.toNanos() ? 0 : released;
    lastResponseAt = now;
    callers = linesUnderWay + queue.size() + returning;
    released = lines;
    linesUnderWay -= lines;
  }

  private void send(Batch batch, Route.Target target, int generation) {
    route.refresh();
    long start = System.nanoTime();
    CompletableFuture<HttpResponse<byte[]>> request =
        watch(calls.batch(target, batch, level, REQUEST_TIMEOUT));
    Object key = new Object();
    underWay.put(key, new OpenRequest(batch, request));
    var _ =
        request.whenComplete(
            (answer, failure) -> {
              underWay.remove(key);
              hasAnswered(batch.lines().size());
              if (answer != null) {
                calls.recordCursor(answer);
              }
              Duration took = Duration.ofNanos(System.nanoTime() - start);
              new BatchOutcomes(calls, this, health, slack, took)
                  .ended(batch, target, generation, answer, failure);
              sendNext();
            });
  }

  /** Queues a batch that a node may have taken, to be sent again unchanged and in the same lane. */
  synchronized void repeat(Batch batch) {
    queue.repeat(batch);
    wake();
  }

  /** Puts writes back at the front of the queue. */
  synchronized void keep(List<Line> lines) {
    queue.addFirst(lines);
    wake();
  }

  /** Stops probing the node, and waits for no response longer than its callers do. */
  void close() {
    health.close();
    underWay.values().forEach(open -> cancelAfter(open.response(), open.batch().timeUntilDone()));
  }
}
