package io.parley.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Logger;

/**
 * One running instance of the program. It checks the {@link Binding}, and then runs the {@link
 * Sender}, the {@link Watermark}, the {@link Reporter} and any {@link RollUpJob}. It waits out the
 * outages of Kafka and Parley, and ends at any other failure.
 */
final class Service {
  private static final Logger LOG = Logger.getLogger(Service.class.getName());
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final long WARNING_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private final Map<String, Long> warned = new ConcurrentHashMap<>();
  private final Settings settings;
  private final Broker broker;
  private final ParleyApi parley;

  Service(Settings settings, Broker broker, ParleyApi parley) {
    this.settings = settings;
    this.broker = broker;
    this.parley = parley;
  }

  void stop() {
    ended.complete(true);
  }

  /** Returns after {@link #stop}, or throws. */
  void run() {
    try (Reporter reporter = new Reporter(settings, broker, parley)) {
      // This list holds the one binding once the check has succeeded. It stays empty if the service
      // ends first.
      List<Binding> bound = new ArrayList<>();
      while (bound.isEmpty() && !ended.isDone()) {
        attempt(
            () -> {
              Binding binding = new Binding(settings, broker, parley);
              var _ = binding.renew(false);
              binding.warnings.forEach(LOG::warning);
              bound.add(binding);
            });
      }
      bound.forEach(binding -> work(binding, reporter));
    }
    // This throws the failure, if one has ended the service.
    ended.join();
  }

  private void work(Binding binding, Reporter reporter) {
    Watermark watermark = new Watermark(settings, broker);
    // Only roll-ups have this topic, so a copy runs no job.
    Optional<RollUpJob> job =
        Optional.ofNullable(binding.topicIds.get(settings.eventsById()))
            .map(
                generation ->
                    new RollUpJob(
                        settings,
                        RollUpJob.topology(settings, binding.sources(), binding.tasks, watermark),
                        generation,
                        ended::completeExceptionally));
    LOG.info(
        settings.rollsUp()
            ? "Rolling %s up by the %s into stream %s, with a flush every %s s"
                .formatted(
                    settings.topics,
                    settings.window.label(),
                    settings.stream,
                    settings.flush.toSeconds())
            : "Copying %s into stream %s".formatted(settings.topics, settings.stream));
    if (settings.rollsUp() && settings.id == null) {
      LOG.warning("parley.id is not set, so only the repeats of CloudEvents are dropped");
    }
    repeat(
        "watermark",
        PAUSE,
        () -> {
          binding.requireSameTopics(binding.topicIds.keySet());
          watermark.advance();
        });
    repeat(
        "reporter",
        Duration.ofSeconds(10),
        () -> {
          Status status = reporter.report(watermark.stalled());
          binding.requireSameViews();
          status.reach().requireNoOverlap(settings, parley);
        });
    while (!ended.isDone()) {
      attempt(() -> send(binding, watermark));
    }
    job.ifPresent(RollUpJob::close);
  }

  private void send(Binding binding, Watermark watermark) {
    try (Sender sender = new Sender(settings, parley, binding, watermark)) {
      while (!ended.isDone()) {
        try {
          sender.step();
        } catch (ParleyApi.UnavailableException e) {
          waitFor("Parley", e);
        }
      }
    }
  }

  private void repeat(String name, Duration pause, Runnable step) {
    Runnable loop =
        () -> {
          while (!ended.isDone()) {
            attempt(step);
            LockSupport.parkNanos(pause.toNanos());
          }
        };
    Thread.ofPlatform().daemon().name(name).start(loop);
  }

  /**
   * Runs a step once. It pauses after an outage of Kafka or Parley, and ends the service after any
   * other failure.
   */
  private void attempt(Runnable step) {
    try {
      step.run();
    } catch (ParleyApi.UnavailableException e) {
      waitFor("Parley", e);
    } catch (RuntimeException | Error e) {
      if (Broker.isTemporary(e)) {
        waitFor("Kafka", e);
      } else {
        ended.completeExceptionally(e);
      }
    }
  }

  /** Pauses, and warns of the outage at most every 30 seconds for each system and thread. */
  private void waitFor(String system, Throwable cause) {
    long now = System.nanoTime();
    String kind = system + Thread.currentThread().getName();
    if (!ended.isDone() && now - warned.getOrDefault(kind, now - WARNING_NANOS) >= WARNING_NANOS) {
      warned.put(kind, now);
      LOG.warning("Waiting for %s: %s".formatted(system, cause.getMessage()));
    }
    LockSupport.parkNanos(PAUSE.toNanos());
  }
}
