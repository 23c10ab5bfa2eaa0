package io.parley.api.guard;

import io.parley.api.http.Pace;
import io.parley.api.problem.Problem;
import io.parley.api.problem.ProblemKind;
import io.parley.api.server.Scheduler;
import io.parley.node.NodeStatus;
import io.parley.node.Service;
import io.parley.node.config.LimitSettings;
import io.parley.node.config.Settings;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Cuts off clients that read a response too slowly, because each holds a server thread.
 * Thread-safe.
 */
@ApplicationScoped
public class SlowReaders {
  /**
   * A response counts as slow once it has waited this long for its client. On a typical network, a
   * page of a list takes less, and the download of a state takes more.
   */
  private static final long SLOW_NANOS = Duration.ofSeconds(2).toNanos();

  /**
   * The limit on slow responses per caller: half of a server's minimum of 16 threads per processor.
   */
  private static final int MAX_SLOW = 8 * Runtime.getRuntime().availableProcessors();

  /**
   * A response to an anonymous caller that has waited this long counts against {@link
   * #MAX_WAITING}.
   */
  private static final long WAITING_NANOS = Duration.ofMillis(100).toNanos();

  /** How many threads may wait for anonymous callers before the page's files are refused. */
  private static final int MAX_WAITING = Math.min(MAX_SLOW, 64);

  @Inject private NodeStatus node;
  @Inject private Service<Settings> settings;

  @Inject private Scheduler scheduler;

  private final Set<PacedOutput> writing = ConcurrentHashMap.newKeySet();

  @PostConstruct
  void start() {
    scheduler.sweep(this::cutOffSlowClients);
  }

  /**
   * Cuts off the clients that are below the minimum speed. Then, of each caller's slow responses,
   * it lets an arbitrary {@link #share} continue, and cuts off the rest.
   */
  private void cutOffSlowClients() {
    writing.forEach(PacedOutput::look);
    writing.stream()
        .filter(output -> output.waited() > SLOW_NANOS)
        .collect(Collectors.groupingBy(PacedOutput::caller))
        .forEach((caller, slow) -> slow.stream().skip(share(caller)).forEach(PacedOutput::cutOff));
  }

  /**
   * Anonymous callers share one smaller limit, because they get only the page's files and refusals.
   */
  private static int share(String caller) {
    return caller.isEmpty() ? MAX_SLOW / 8 : MAX_SLOW;
  }

  /**
   * Refuses a file of the page while many anonymous clients are not reading their responses.
   * Cutting them off takes seconds, in which further such clients could occupy all threads.
   */
  Optional<Problem> crowd(HttpServletRequest request) {
    if (writing.size() < MAX_WAITING || !PageFiles.isOne(request)) {
      return Optional.empty();
    }
    long waiting =
        writing.stream()
            .filter(output -> output.caller().isEmpty() && output.waited() > WAITING_NANOS)
            .count();
    return waiting < MAX_WAITING
        ? Optional.empty()
        : Optional.of(
            Problem.of(
                    ProblemKind.TOO_MANY_REQUESTS,
                    "%d clients are reading the page's files slowly, and the limit is %d. Try again later."
                        .formatted(waiting, MAX_WAITING))
                .with(HttpHeaders.RETRY_AFTER, "1"));
  }

  /**
   * Wraps a response to detect a slow client.
   *
   * @param caller the caller whose share of threads is used; empty if anonymous
   * @param loginValid whether the caller's login is still valid
   * @param cutOff runs when the client is cut off
   */
  HttpServletResponse watched(
      HttpServletResponse response, String caller, BooleanSupplier loginValid, Runnable cutOff) {
    return new HttpServletResponseWrapper(response) {
      private @Nullable PacedOutput output;

      @Override
      public ServletOutputStream getOutputStream() throws IOException {
        PacedOutput paced = output;
        if (paced == null) {
          paced = paced(super.getOutputStream(), caller, loginValid).beforeAbandon(cutOff);
          output = paced;
        }
        return paced;
      }
    };
  }

  private PacedOutput paced(ServletOutputStream out, String caller, BooleanSupplier loginValid) {
    Duration patience =
        node.started() ? settings.get().get(LimitSettings.READ_PATIENCE) : Pace.DEFAULT_PATIENCE;
    return new PacedOutput(out, new Pace(patience), System::nanoTime, writing, caller, loginValid);
  }
}
