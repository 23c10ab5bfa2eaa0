package io.parley.api.group;

import io.parley.api.server.Scheduler;
import io.parley.api.stream.StreamReaders;
import io.parley.concurrent.SerialTask;
import io.parley.node.CommitEvents;
import io.parley.node.Service;
import io.parley.node.group.Poll;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The polls that wait, without a thread each. They check for entries after each commit, and for
 * changes of their group on a tick. The callers' quotas limit their number. Thread-safe.
 */
@ApplicationScoped
public class WaitingPolls {
  private static final System.Logger LOG = System.getLogger(WaitingPolls.class.getName());

  /**
   * How often a poll checks whether its partitions were reassigned. Any commit of a named value
   * could have changed the group, and checking after each would cost too much.
   */
  private static final Duration TICK = Duration.ofMillis(100);

  @Inject private Service<CommitEvents> commits;
  @Inject private Scheduler scheduler;
  @Inject private StreamReaders readers;

  private final Set<Waiting> polls = ConcurrentHashMap.newKeySet();

  /** What wakes the polls, while there are any. */
  private @Nullable AutoCloseable listener;

  private final class Waiting {
    private final Poll poll;
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /** Set by the timer and cleared by the next check, which then also looks at the group. */
    private final AtomicBoolean ticked = new AtomicBoolean();

    private final SerialTask checks = new SerialTask(readers, this::check, failure -> end());

    Waiting(Poll poll) {
      this.poll = poll;
    }

    void tick() {
      ticked.set(true);
      checks.ask();
    }

    private void check() {
      if (!ended.isDone()
          && (poll.hasEntries() || (ticked.getAndSet(false) && poll.isReassigned()))) {
        end();
      }
    }

    void end() {
      ended.complete(true);
    }
  }

  /** Completes when the poll should be read again, which also reports any failure of a check. */
  CompletionStage<?> add(Poll poll) {
    Waiting waiting = new Waiting(poll);
    List<Future<?>> timers = new ArrayList<>();
    try {
      register(waiting);
      timers.add(scheduler.after(poll.timeout(), waiting::end));
      timers.add(scheduler.every(TICK, waiting::tick));
      waiting.checks.ask();
    } catch (RejectedExecutionException e) {
      // The application is stopping.
      waiting.end();
    }
    return waiting.ended.thenRun(
        () -> {
          timers.forEach(timer -> timer.cancel(false));
          remove(waiting);
        });
  }

  private synchronized void register(Waiting waiting) {
    if (listener == null) {
      listener = commits.get().onCommit(() -> polls.forEach(one -> one.checks.ask()));
    }
    polls.add(waiting);
  }

  private synchronized void remove(Waiting waiting) {
    polls.remove(waiting);
    if (polls.isEmpty() && listener != null) {
      try {
        listener.close();
        listener = null;
      } catch (Exception e) {
        LOG.log(
            System.Logger.Level.WARNING,
            "The polls' commit listener was not removed. No consumer is affected",
            e);
      }
    }
  }

  @PreDestroy
  void close() {
    polls.forEach(Waiting::end);
  }
}
