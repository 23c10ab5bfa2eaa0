package io.parley.timer;

import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timeout;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.inject.Inject;
import java.time.Duration;

/**
 * Fires once a second (a <b>beat</b>) to drive the work on checkpoints: opening them by the policy,
 * submitting and fetching states, and removing old ones. Each beat reads the policy's interval, so
 * a change takes effect with the next one.
 *
 * <p>The container locks nothing, as in {@link RoundTimer}.
 */
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
public class CheckpointTimer {
  /**
   * The policy's shortest interval, and the delay before an unanswered request to a peer is
   * retried.
   */
  private static final Duration BEAT = Duration.ofSeconds(1);

  private final IntervalTimer timer = new IntervalTimer();

  @Inject private Node node;

  @Resource private TimerService timers;

  /** Starts the timer at the next {@link #look}. */
  public void start() {
    timer.every(BEAT);
  }

  /** One beat. */
  @Timeout
  public void beat() {
    timer.beat();
    node.beat();
  }

  /** Sets the timer if needed, and makes up for an overdue beat. */
  public void look() {
    if (timer.look(timers)) {
      node.beat();
    }
  }
}
