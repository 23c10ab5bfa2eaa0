package io.parley.client.internal.write;

import io.parley.client.EventLog;
import io.parley.client.NotReplicatedException;
import io.parley.client.UnconfirmedException;
import io.parley.client.internal.http.Calls;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The retries behind {@link EventLog#atLeastOnce}. Each attempt gets a share of the call's time. If
 * that runs out, the write goes to the next node, even though the last one may have taken it.
 *
 * @param attempt makes the write, and gives it this much time
 * @param avoid marks a node as down, so that the next attempt goes to another
 * @param turn the time of one attempt, in nanoseconds
 * @param end the deadline, by {@link System#nanoTime}
 */
public record AtLeastOnce(
    Function<Duration, CompletableFuture<String>> attempt,
    Consumer<URI> avoid,
    long turn,
    long end) {
  /**
   * Makes the attempts, and returns the node's response. If any attempt was unconfirmed, so is a
   * failure.
   */
  public CompletableFuture<String> write() {
    return write(null);
  }

  private CompletableFuture<String> write(@Nullable UnconfirmedException earlier) {
    long begin = System.nanoTime();
    return attempt
        .apply(Duration.ofNanos(Math.min(turn, end - begin)))
        .exceptionallyCompose(
            failure -> {
              Throwable cause = Calls.cause(failure);
              // The write is stored, so another attempt would only add a duplicate.
              if (cause instanceof NotReplicatedException) {
                return CompletableFuture.failedFuture(cause);
              }
              UnconfirmedException doubt =
                  cause instanceof UnconfirmedException latest ? latest : earlier;
              if (cause instanceof UnconfirmedException silent) {
                avoid.accept(silent.node());
              }
              long now = System.nanoTime();
              // An attempt that ends early was refused, and another one would be too.
              return now - begin >= turn && end - now > 0
                  ? write(doubt)
                  : CompletableFuture.failedFuture(doubt == null ? cause : doubt);
            });
  }
}
