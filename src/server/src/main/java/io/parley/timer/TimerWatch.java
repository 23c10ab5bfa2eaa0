package io.parley.timer;

import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;

/**
 * Sets the timers and uses elapsed time to check that they fire. Resets a timer that stalled
 * because the wall clock was set back or the server lost it.
 */
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
public class TimerWatch {
  private static final System.Logger LOG = System.getLogger(TimerWatch.class.getName());

  /** A tenth of the usual time between two rounds. */
  static final long EVERY_MILLIS = 50;

  @EJB private RoundTimer rounds;

  @EJB private CheckpointTimer checkpoints;

  /** Checks the timers once. Call it from a thread that is scheduled by elapsed time. */
  public void look() {
    try {
      rounds.look();
      checkpoints.look();
    } catch (RuntimeException e) {
      // An exception would end the watch; the beans may be stopping.
      LOG.log(System.Logger.Level.DEBUG, "The check of the timers failed", e);
    }
  }
}
