package io.parley.timer;

import io.parley.node.Service;
import io.parley.node.admin.Administration;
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
 * Drives the gossip rounds. The timer fires (a <b>beat</b>) once per gossip interval, or once per
 * {@link #JOINING} until the node has joined. A beat only marks the round as due, so beats never
 * pile up behind a slow round.
 *
 * <p>The container locks nothing, because a beat and {@link #look} would deadlock.
 */
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
public class RoundTimer {
  /**
   * The interval while joining. A new node should not wait long to learn what peers know about it.
   */
  private static final Duration JOINING = Duration.ofMillis(500);

  private final IntervalTimer timer = new IntervalTimer();

  @Inject private Node node;
  @Inject private Service<Administration> administration;

  @Resource private TimerService timers;

  private volatile boolean started;
  private volatile boolean joining;

  /** Starts the timer at the next {@link #look}. */
  public void start() {
    joining = true;
    started = true;
  }

  /** One beat. */
  @Timeout
  public void beat() {
    timer.beat();
    node.roundDue();
  }

  /** Sets the timer if needed, and makes up for an overdue beat. */
  public void look() {
    if (!started) {
      return;
    }
    joining &= !node.joined();
    timer.every(joining ? JOINING : administration.get().interval());
    if (timer.look(timers)) {
      node.roundDue();
    }
  }
}
