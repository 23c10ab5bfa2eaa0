package io.parley.node.token;

import io.parley.concurrent.SerialTask;
import io.parley.node.admin.Access;
import io.parley.node.error.ParleyException;
import io.parley.node.writer.NodeClock;
import io.parley.replica.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/** Connects {@link Tokens} to a node's logins, users and timer. Thread-safe. */
public final class TokenTask {
  private static final System.Logger LOG = System.getLogger(TokenTask.class.getName());
  private static final long SWEEP_EVERY_BEATS = 5;

  private final Tokens tokens;
  private final SerialTask sweeping;
  private final AtomicLong beats = new AtomicLong();

  public TokenTask(Tokens.Parts parts, Access access, NodeClock clock, Executor executor) {
    this.tokens = new Tokens(parts);
    // Readiness reports an unavailable store.
    this.sweeping =
        new SerialTask(
            executor,
            () -> tokens.sweep(Instant.EPOCH.plus(clock.surelyPassed(), ChronoUnit.MICROS)),
            e -> LOG.log(System.Logger.Level.DEBUG, "The tokens will be swept again", e));
    access.authenticator().checkIssuedWith(tokens::check);
    access.reviewWith(this::review);
  }

  /** A node's own users must stay manageable while it accepts no writes. */
  private void review(String user) {
    try {
      tokens.review(user);
    } catch (ParleyException | StoreException e) {
      LOG.log(
          System.Logger.Level.WARNING,
          "The tokens of {0} cannot be revoked now: {1}. Check them once this node accepts writes",
          user,
          e);
    }
  }

  public Tokens tokens() {
    return tokens;
  }

  public void tick() {
    if (beats.getAndIncrement() % SWEEP_EVERY_BEATS == 0) {
      sweeping.ask();
    }
  }

  public void stop(Duration deadline) {
    sweeping.stop(deadline);
  }
}
