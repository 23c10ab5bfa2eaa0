package io.parley.client;

import io.parley.client.internal.call.ElementLines;
import io.parley.client.internal.http.Calls;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@link ParleyMap#claim} and {@link ParleySet#claim}, which give a key or a member to
 * at most one caller without consensus.
 *
 * <p>The claim is a write on the condition that the element is absent, and waits for a majority of
 * the nodes. Any two majorities overlap, so of two concurrent claims at least one learns of the
 * other. That one withdraws its write, and tries again after a random pause, because the other may
 * have withdrawn too. A withdrawal also waits for a majority, so at least one of two callers sees
 * both withdrawals.
 */
final class Claim {
  /** The limit of the first random pause. It doubles with each attempt, up to 1,280 ms. */
  private static final int FIRST_PAUSE_MILLIS = 20;

  private static final int MAX_DOUBLINGS = 6;

  private final ElementLines lines;
  private final String key;
  private final String line;
  private final long end;

  /**
   * @param value the fields of a map's value
   */
  Claim(ElementLines collection, String key, String value) {
    // Any level below "all" becomes a majority, which the guarantee needs.
    ReplicationLevel level = collection.nodes().level();
    this.lines =
        level.nodes().equals(ReplicationLevel.ALL.nodes())
            ? collection
            : collection.withLevel(ReplicationLevel.MAJORITY.within(level.timeout()));
    this.key = key;
    this.line = lines.writing(key, value + ElementLines.IF_ABSENT);
    this.end = System.nanoTime() + collection.nodes().timeout().toNanos();
  }

  /** The winning write; empty if another caller has the element. */
  CompletableFuture<Optional<Written>> make() {
    return attempt(0);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The last stage waits for the nested future.
  private CompletableFuture<Optional<Written>> attempt(int number) {
    long sent = System.nanoTime();
    return lines
        .send(line)
        .handle(
            (response, failure) ->
                failure == null ? decide(response, sent, number) : failed(failure))
        .thenCompose(result -> result);
  }

  private CompletableFuture<Optional<Written>> decide(String response, long sent, int number) {
    Written written = ElementLines.written(response);
    Optional<Duration> lifetime = lifetime(Json.members(response));
    // The client's time of day is not used, because it may differ from the node's.
    Duration age = Duration.ofNanos(System.nanoTime() - sent);
    boolean expired =
        lifetime.isPresent()
            && ((written.alone() && written.values() == 0) || age.compareTo(lifetime.get()) >= 0);
    if (written.alone() && !expired) {
      return CompletableFuture.completedFuture(Optional.of(written));
    }
    int pause =
        ThreadLocalRandom.current().nextInt(FIRST_PAUSE_MILLIS << Math.min(number, MAX_DOUBLINGS));
    return withdraw(lines, written)
        .thenCompose(withdrawn -> lines.nodes().calls().after(Duration.ofMillis(pause)))
        .thenCompose(
            later ->
                System.nanoTime() - end < 0 && lifetime.map(Duration::isPositive).orElse(true)
                    ? attempt(number + 1)
                    : unavailable(
                        expired
                            ? "it expired before it was confirmed. Let it expire later"
                            : "other callers kept claiming it at the same time. Try again",
                        null));
  }

  /** How long a written value lasts by its node's clock; empty for ever. */
  private static Optional<Duration> lifetime(JsonObject written) {
    return written
        .find("expires")
        .map(end -> Duration.between(Register.time(written.text("timestamp")), Register.time(end)));
  }

  private CompletableFuture<Optional<Written>> failed(Throwable failure) {
    if (ElementLines.hasFailedCondition(failure)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    if (Calls.cause(failure) instanceof NotReplicatedException below) {
      // The write is stored, but it is unknown whether it has a rival. The withdrawal waits for
      // only one node, because a majority has just failed to respond.
      return withdraw(lines.withLevel(ReplicationLevel.ONE), ElementLines.written(below.response()))
          .thenCompose(
              withdrawn ->
                  unavailable(
                      "too few nodes could confirm it. Try again when more nodes are up", below));
    }
    return CompletableFuture.failedFuture(failure);
  }

  /**
   * Removes this caller's own write. A removal that misses its level counts as done, because it is
   * stored and reaches the other nodes later.
   */
  private CompletableFuture<Boolean> withdraw(ElementLines at, Written own) {
    return at.remove(key, ElementLines.replacing(own.version()))
        .exceptionallyCompose(
            failure ->
                Calls.cause(failure) instanceof NotReplicatedException
                    ? CompletableFuture.completedFuture(true)
                    : CompletableFuture.failedFuture(
                        new UnconfirmedException(lines.nodes().choice().get(0).node(), failure)));
  }

  private CompletableFuture<Optional<Written>> unavailable(String why, @Nullable Throwable cause) {
    return CompletableFuture.failedFuture(
        new UnavailableException(
            "the claim of \"%s\" was withdrawn, because %s".formatted(key, why), cause));
  }
}
