package io.parley.client.internal.outbox;

import io.parley.client.Outbox;
import io.parley.client.internal.HostServer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Logs why an outbox's rows wait. A retry that fails alike is logged only once a minute.
 * Thread-safe.
 */
public final class OutboxProblems {
  private static final System.Logger LOG = System.getLogger(Outbox.class.getName());
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /** When a problem was last logged, and when it last occurred, by {@link System#nanoTime}. */
  private record Times(long logged, long reported) {}

  private final Map<String, Times> recent = new LinkedHashMap<>();

  public synchronized void report(String problem) {
    long now = System.nanoTime();
    forgetOld(now);
    Times before = recent.get(problem);
    if (before == null || now - before.logged() > INTERVAL.toNanos()) {
      LOG.log(HostServer.retryLevel(), "parley_outbox: " + problem);
      recent.put(problem, new Times(now, now));
    } else {
      recent.put(problem, new Times(before.logged(), now));
    }
  }

  /** Returns the problems that were reported in the last minute. */
  public synchronized List<String> recent() {
    forgetOld(System.nanoTime());
    return List.copyOf(recent.keySet());
  }

  private void forgetOld(long now) {
    recent.values().removeIf(times -> now - times.reported() > INTERVAL.toNanos());
  }
}
