package io.parley.client.internal.claim;

import io.parley.client.ParleyException;
import io.parley.client.ParleyMap;
import io.parley.client.ParleySet;
import io.parley.client.RefusedException;
import io.parley.client.ReplicationLevel;
import io.parley.client.UnavailableException;
import io.parley.client.UnconfirmedException;
import io.parley.client.Written;
import io.parley.client.internal.Arguments;
import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.call.Nodes;
import io.parley.client.internal.call.Pending;
import io.parley.client.internal.claim.Visit.Commit;
import io.parley.client.internal.claim.Visit.FailedException;
import io.parley.client.internal.http.ResultJson;
import io.parley.client.internal.http.Threads;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Condition;
import io.parley.client.internal.operation.Operation;
import io.parley.client.internal.operation.Value;
import io.parley.client.internal.write.Endpoint;
import io.parley.text.internal.ClaimNames;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ParleyMap#claim} and {@link ParleySet#claim}, which give a key or a member to
 * at most one caller. A claim takes three steps at a node that reaches a majority:
 *
 * <ol>
 *   <li>It writes the key's <b>reservation</b>, a separate element with a short lease, if there is
 *       none. Unless a majority confirms that this had no rival, it withdraws the reservation, and
 *       tries again after a random pause.
 *   <li>It writes the value, if the key is free and the reservation is still its own. It has won if
 *       a majority confirms that the value had no rival.
 *   <li>It removes the reservation.
 * </ol>
 *
 * <p>The second step alone keeps two callers from both winning, whatever the clocks do: any two
 * majorities overlap, so of two concurrent values at least one learns of the other. That also holds
 * against callers who claim without a reservation. The reservation keeps losers from writing a
 * value at all, so that readers see none, and a crash leaves only what expires. It also shows that
 * a value may yet be withdrawn. So a key is <b>taken</b> only if a majority has its value, and it
 * has no reservation.
 *
 * <p>If a node fails or misses the majority, the claim goes on at the next, from whatever state
 * that has. The {@link Ledger} recognizes the claim's earlier writes there. After the caller has
 * its result, the claim <b>settles</b>: it withdraws what it may have left at other nodes.
 *
 * <p>Each claim has a virtual thread.
 */
public final class Claim {
  private static final System.Logger LOG = System.getLogger("io.parley.client.Claim");

  /** The limit of the first random pause. It doubles with each attempt, up to 640 ms. */
  private static final int FIRST_PAUSE_MILLIS = 20;

  private static final int MAX_DOUBLINGS = 5;

  /** How long a node may wait for its peers in the first round, so that others get their turn. */
  private static final Duration BRIEFLY = Duration.ofSeconds(1);

  /** How long a reservation outlasts the wait for the peers. That covers one frozen node. */
  private static final Duration LEASE = Duration.ofSeconds(5);

  /** Settling pauses for a tenth of its age, within these limits. */
  private static final Duration SHORTEST_REST = Duration.ofMillis(20);

  private static final Duration LONGEST_REST = Duration.ofSeconds(5);

  private static final String NO_MAJORITY =
      "too few nodes could confirm it. Try again when more nodes are up";
  private static final String CONTENDED =
      "other callers kept claiming it at the same time. Try again";
  private static final String EXPIRED = "it expired before it was confirmed. Let it expire later";

  /** How an attempt at one node has ended. */
  private enum Step {
    /** The caller has its result. */
    DONE,
    /** Try again at this node, after a pause. */
    AGAIN,
    /** The node has not reached enough of its peers. */
    MISSED,
    /** No further attempt can succeed. */
    HOPELESS
  }

  private final Nodes nodes;
  private final Element element;
  private final Element reservation;
  private final Optional<Value> value;
  private final Ledger ledger;
  private final long end;

  /** The deadline of the attempts, which leaves time to withdraw. */
  private final long lastAttempt;

  private final CompletableFuture<Optional<Written>> result = new CompletableFuture<>();

  private volatile boolean stopped;

  /** Why the claim has not succeeded so far. */
  private volatile String obstacle = "no node has answered in time";

  private volatile @Nullable Throwable lastFailure;

  /** Whether it reads before it writes. At first it assumes that the key is free. */
  private boolean reads;

  private Claim(ElementLines collection, String key, Optional<Value> value) {
    this.nodes = collection.nodes();
    this.element = new Element(collection, Arguments.element(collection.type().term(), key));
    this.reservation = element.beside(ClaimNames.reservation(key));
    this.value = value;
    this.ledger = new Ledger(element, reservation);
    long timeout = nodes.timeout().toNanos();
    this.end = System.nanoTime() + timeout;
    this.lastAttempt = end - Math.min(timeout / 10, BRIEFLY.toNanos());
  }

  /**
   * Claims an element. The result is the winning write, or empty if the element is taken.
   *
   * @param value empty for a member
   */
  public static CompletableFuture<Optional<Written>> make(
      ElementLines collection, String key, Optional<Value> value) {
    Claim claim = new Claim(collection, key, value);
    return collection.nodes().finishing(_ -> claim.start());
  }

  private CompletableFuture<Optional<Written>> start() {
    Threads threads = nodes.calls().threads();
    Threads.Timer timer = threads.schedule(nodes.timeout(), () -> stop(obstacle, lastFailure));
    // The application's callbacks may block, so they get another thread than the claim's.
    CompletableFuture<Optional<Written>> call =
        Pending.of(
            nodes,
            result.whenCompleteAsync((_, _) -> timer.cancel(), threads),
            interrupt -> stop("its caller was interrupted", interrupt));
    var _ = call.whenComplete((_, _) -> stop("its caller no longer waits", null));
    nodes.finishInBackground(this::run);
    return call;
  }

  /** Fails the claim, unless it has a result. Its thread then withdraws what it has written. */
  private void stop(String why, @Nullable Throwable cause) {
    stopped = true;
    if (!result.isDone()) {
      fail(
          new UnavailableException(
              "the claim of \"%s\" was withdrawn, because %s".formatted(element.key(), why),
              cause));
    }
  }

  private void fail(RuntimeException withoutEffect) {
    result.completeExceptionally(
        ledger
            .unconfirmedAt()
            .<RuntimeException>map(node -> new UnconfirmedException(node, withoutEffect))
            .orElse(withoutEffect));
  }

  private void run() {
    try {
      visitNodes();
      stop(obstacle, lastFailure);
    } catch (RuntimeException e) {
      fail(e);
    }
    settle();
  }

  /**
   * Gives each node a turn in each round. A node that is cut off cannot be told from a slow one, so
   * the first round waits only briefly for peers, and later ones as long as the level says.
   */
  private void visitNodes() {
    for (int round = 0; hasTime(); round++) {
      Set<Endpoint> visited = new HashSet<>();
      boolean missed = false;
      for (Endpoint endpoint = next(visited);
          endpoint != null && hasTime();
          endpoint = next(visited)) {
        try {
          if (visit(endpoint, round) != Step.MISSED) {
            return;
          }
          obstacle = NO_MAJORITY;
          missed = true;
        } catch (FailedException e) {
          lastFailure = e.getCause() == null ? lastFailure : e.getCause();
        }
        nodes.missedMajority(endpoint);
      }
      if (missed && round > 0) {
        return;
      }
      pause(nodes.pause());
    }
  }

  /** The nodes are listed anew each time, because a visit may discover further ones. */
  private @Nullable Endpoint next(Set<Endpoint> visited) {
    for (Endpoint endpoint : nodes.choiceForMajority()) {
      if (visited.add(endpoint)) {
        return endpoint;
      }
    }
    return null;
  }

  private boolean hasTime() {
    return !stopped && System.nanoTime() - lastAttempt < 0;
  }

  private void pause(Duration time) {
    Duration left = Duration.ofNanos(lastAttempt - System.nanoTime());
    nodes.calls().after(time.compareTo(left) < 0 ? time : left).join();
  }

  /** Makes attempts at one node, and withdraws there what has not won. */
  private Step visit(Endpoint endpoint, int round) throws FailedException {
    // Any level below "all" becomes a majority, which the guarantee needs.
    ReplicationLevel asked = nodes.level();
    ReplicationLevel level =
        (asked.nodes().equals(ReplicationLevel.ALL.nodes()) ? asked : ReplicationLevel.MAJORITY)
            .within(round == 0 ? BRIEFLY : asked.timeout());
    Duration turn = nodes.turn(Math.min(round, MAX_DOUBLINGS));
    if (round == 0) {
      turn = Duration.ofNanos(Math.min(turn.toNanos(), BRIEFLY.toNanos() * 3 / 2));
    }
    Visit node = new Visit(nodes, endpoint, turn, lastAttempt);
    Step step = Step.AGAIN;
    try {
      for (int attempt = 0; step == Step.AGAIN && hasTime(); attempt++) {
        step = attempt(node, level);
        if (step == Step.AGAIN && attempt > 0) {
          int limit = FIRST_PAUSE_MILLIS << Math.min(attempt - 1, MAX_DOUBLINGS);
          pause(Duration.ofMillis(ThreadLocalRandom.current().nextInt(limit)));
        }
      }
    } catch (RefusedException e) {
      withdrawQuietly(new Visit(nodes, endpoint, turn, end));
      throw e;
    }
    if (step != Step.DONE) {
      withdrawQuietly(new Visit(nodes, endpoint, turn, end));
    }
    return step;
  }

  private void withdrawQuietly(Visit node) {
    try {
      ledger.withdraw(node);
    } catch (FailedException | RefusedException e) {
      // Settling tries again.
    }
  }

  private Step attempt(Visit node, ReplicationLevel level) throws FailedException {
    List<String> values = reads ? node.read(element) : List.of();
    List<String> reserved = reads ? node.read(reservation) : List.of();
    reads = true;
    ledger.recognize(node, reserved, values);
    if (!ledger.ownsAll(values, Ledger.VALUE)) {
      ledger.withdraw(node);
      return confirmTaken(node, level, values);
    }
    if (ledger.isExclusive(reserved)) {
      return writeValue(node, level, reserved, values);
    }
    if (!ledger.ownsAll(reserved, Ledger.RESERVATION)) {
      return giveWay(node);
    }
    // A removal of an absent element writes nothing, so this line is only a condition.
    List<Operation> ifFree =
        values.isEmpty() ? List.of(element.removing(Condition.ABSENT)) : List.of();
    Commit commit = ledger.write(node, reserved, lease(level), ifFree, false, level).orElse(null);
    if (commit == null) {
      return contended();
    }
    if (!commit.hasReachedLevel()) {
      return Step.MISSED;
    }
    JsonObject own = commit.line(Ledger.RESERVATION);
    return own.isTrue("alone")
        ? writeValue(node, level, List.of(own.text("stamp")), values)
        : giveWay(node);
  }

  private static Duration lease(ReplicationLevel level) {
    return level.timeout().plus(LEASE);
  }

  private Step contended() {
    obstacle = CONTENDED;
    return Step.AGAIN;
  }

  private Step giveWay(Visit node) throws FailedException {
    ledger.withdraw(node);
    return contended();
  }

  /**
   * Reports the key as taken if the values that were read have won. The node may be cut off, so a
   * majority must confirm a new write. That also brings the removals that those nodes have.
   */
  private Step confirmTaken(Visit node, ReplicationLevel level, List<String> values)
      throws FailedException {
    List<Operation> ifUnreserved =
        List.of(reservation.leasing(LEASE, Condition.ABSENT), reservation.removing(Condition.NONE));
    Commit commit = node.write(ifUnreserved, level).orElse(null);
    if (commit != null && !commit.hasReachedLevel()) {
      return Step.MISSED;
    }
    if (commit == null || !node.read(reservation).isEmpty() || !node.read(element).equals(values)) {
      return contended();
    }
    showToClient(node, commit);
    result.complete(Optional.empty());
    return Step.DONE;
  }

  /**
   * Writes the value, and renews the reservation.
   *
   * @param values this claim's earlier values, which it replaces
   */
  private Step writeValue(
      Visit node, ReplicationLevel level, List<String> reserved, List<String> values)
      throws FailedException {
    // In this order, whoever stops the claim either prevents this write or learns of it.
    ledger.announce(node);
    if (stopped) {
      return Step.HOPELESS;
    }
    long sent = System.nanoTime();
    List<Operation> line = List.of(element.writing(value, Element.having(values)));
    Commit commit = ledger.write(node, reserved, lease(level), line, true, level).orElse(null);
    if (commit == null) {
      return contended();
    }
    if (!commit.hasReachedLevel()) {
      return Step.MISSED;
    }
    JsonObject response = commit.line(Ledger.VALUE);
    Written written = ResultJson.written(response);
    // The client's time of day is not used, because it may differ from the node's.
    Optional<Duration> lifetime =
        response
            .find("expires")
            .map(Instant::parse)
            .map(expires -> Duration.between(Instant.parse(response.text("timestamp")), expires));
    if (lasts(lifetime, sent) && (lifetime.isEmpty() || written.values() > 0)) {
      if (!written.alone()) {
        // The next attempt finds out whether the rival is still there, and whose it is.
        return contended();
      }
      ledger.setWon(true);
      withdrawQuietly(node);
      showToClient(node, commit);
      if (lasts(lifetime, sent) && result.complete(Optional.of(written))) {
        return Step.DONE;
      }
      ledger.setWon(false);
    }
    obstacle = EXPIRED;
    ledger.withdraw(node);
    return lifetime.map(Duration::isPositive).orElse(true) ? Step.AGAIN : Step.HOPELESS;
  }

  /** Makes the client's later calls see what this node has confirmed. */
  private void showToClient(Visit node, Commit commit) {
    nodes.calls().recordCursor(commit.response());
    for (Endpoint nearer : nodes.passedOverFor(node.endpoint())) {
      new Rejoin(nodes, nearer, element.beside(ClaimNames.newTag())).start();
    }
  }

  private static boolean lasts(Optional<Duration> lifetime, long sent) {
    return lifetime.isEmpty()
        || Duration.ofNanos(System.nanoTime() - sent).compareTo(lifetime.get()) < 0;
  }

  /**
   * Asks all nodes again and again, until nothing is left to withdraw. In a closed client, it goes
   * on only for a value that may block the key, and only until the claim's timeout.
   */
  private void settle() {
    long start = System.nanoTime();
    ledger.updateUnconfirmed();
    try {
      while (!ledger.isSettled()) {
        boolean closed = nodes.isClosed();
        nodes.endpoints().forEach(this::settleAt);
        if (ledger.isSettled()
            || (closed && (ledger.unconfirmedAt().isEmpty() || System.nanoTime() - end >= 0))) {
          break;
        }
        long age = System.nanoTime() - start;
        Duration rest =
            Duration.ofNanos(Math.clamp(age / 10, SHORTEST_REST.toNanos(), LONGEST_REST.toNanos()));
        if (closed) {
          nodes.calls().after(nodes.pause()).join();
        } else {
          nodes.awaitClose(rest);
        }
      }
    } catch (ParleyException e) {
      lastFailure = e;
    }
    ledger
        .unconfirmedAt()
        .ifPresent(
            node ->
                LOG.log(
                    System.Logger.Level.WARNING,
                    "A claim in \"%s\" may have left a value at %s that has not won. If it blocks its key, remove it"
                        .formatted(element.lines().name(), node),
                    lastFailure));
  }

  private void settleAt(Endpoint endpoint) {
    try {
      if (!ledger.isSettled()) {
        ledger.settle(Visit.inBackground(nodes, endpoint));
      }
    } catch (FailedException e) {
      lastFailure = e.getCause();
    }
  }
}
