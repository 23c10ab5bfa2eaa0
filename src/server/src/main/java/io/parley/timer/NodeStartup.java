package io.parley.timer;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the node with the application, so a bad setting fails the deployment. The node
 * receives no messages and runs no timers until the deployment is done.
 */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class NodeStartup {
  private static final System.Logger LOG = System.getLogger(NodeStartup.class.getName());

  /** Far longer than a server needs to finish deploying after its last call to the application. */
  private static final Duration REST_OF_DEPLOYMENT = Duration.ofMillis(250);

  private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

  @Inject private Node node;

  @EJB private RoundTimer rounds;

  @EJB private CheckpointTimer checkpoints;

  @EJB private TimerWatch watch;

  @Resource private ManagedThreadFactory threads;

  /**
   * A private executor, because the server's threads would outlive the application and retain its
   * classes.
   */
  private @Nullable ScheduledThreadPoolExecutor executor;

  /** Payara has an {@link AfterDeployment} for each virtual server. */
  private int servlets;

  @PostConstruct
  void start() {
    node.start();
  }

  /**
   * Starts taking part in the cluster shortly, once the deployment is done. The delay uses elapsed
   * time, because a server timer would stall if the wall clock were set back.
   */
  public void deployed() {
    if (servlets++ == 0) {
      executor = new ScheduledThreadPoolExecutor(1, this::thread);
      scheduleJoin(REST_OF_DEPLOYMENT);
    }
  }

  /** Stops the node once every caller of {@link #deployed} has called this too. */
  public void undeploying() {
    if (--servlets == 0) {
      stop();
    }
  }

  private Thread thread(Runnable work) {
    Thread thread = threads.newThread(work);
    thread.setName("parley-timers");
    return thread;
  }

  private void scheduleJoin(Duration pause) {
    var _ =
        Objects.requireNonNull(executor)
            .schedule(this::join, pause.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void join() {
    try {
      node.listen();
      rounds.start();
      checkpoints.start();
      var _ =
          Objects.requireNonNull(executor)
              .scheduleWithFixedDelay(
                  watch::look,
                  TimerWatch.EVERY_MILLIS,
                  TimerWatch.EVERY_MILLIS,
                  TimeUnit.MILLISECONDS);
    } catch (RuntimeException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          "This node could not join the cluster, for the reason below. It tries again every 5 s",
          e);
      scheduleJoin(RETRY_DELAY);
    }
  }

  /** The timers end with their own beans, which the container may stop before this one. */
  @PreDestroy
  void stop() {
    if (executor != null) {
      executor.shutdownNow();
    }
    node.stop();
    RecordTypes.forget();
  }
}
