package io.parley.api.admin;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.parley.access.Rights;
import io.parley.api.log.RetentionJson;
import io.parley.api.text.Json;
import io.parley.node.retention.DroppedBodies;
import io.parley.node.retention.WipeStatus;
import io.parley.replica.Absence;
import io.parley.replica.ReplicaState;
import io.parley.retention.CleanerStatus;
import io.parley.retention.Hold;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The metrics of retention and erasure that a caller may read, for one scrape. */
@NullMarked
record RetentionMetrics(MeterRegistry registry) {
  /**
   * Callers can create any number of streams and groups, so only the oldest holds get time series
   * of their own.
   */
  private static final int MAX_HOLDS = 100;

  void addStatus(CleanerStatus status, Rights rights, long now) {
    List<Hold> holds = RetentionJson.holds(status, rights);
    for (Hold.Kind kind : Hold.Kind.values()) {
      gauge(
          "holds",
          "Holds on entries that are beyond their retention",
          Tags.of("kind", Json.label(kind)),
          holds.stream().filter(hold -> hold.kind() == kind).count());
    }
    for (Hold hold : holds.stream().limit(MAX_HOLDS).toList()) {
      RetentionJson.holder(hold, rights)
          .ifPresent(
              name ->
                  gauge(
                      "hold.seconds",
                      "Age of the entry at which retention has stopped",
                      Tags.of(
                          "stream", hold.stream(), "kind", Json.label(hold.kind()), "name", name),
                      Math.max(0, now - hold.since()) / 1e6));
    }
    gauge(
        "missing.bodies",
        "Bodies that are absent without a record, and being fetched",
        Tags.empty(),
        status.missingBodies());
    gauge(
        "pending.erasures",
        "Erasures that may still cover bodies here",
        Tags.empty(),
        status.pendingErasures());
  }

  void addCounts(DroppedBodies dropped, ReplicaState state) {
    count(
        "expired",
        "Bodies that expired here before their entries were cut",
        dropped.count(Absence.Cause.EXPIRED));
    count("erased", "Bodies that were erased here", dropped.count(Absence.Cause.ERASED));
    count("lost", "Missing bodies that no peer had", dropped.count(Absence.Cause.LOST));
    count(
        "cut",
        "Entries below the cuts of all logs",
        state.cuts().asMap().keySet().stream()
            .mapToLong(origin -> state.of(origin).pruning().firstSequence())
            .sum());
  }

  /** The registry reports NaN if the database fails. */
  void addWipe(WipeStatus wipe) {
    Gauge.builder("parley.erasure.wipe.pending", () -> wipe.isPending() ? 1 : 0)
        .description("1 while erased data may still be in this node's files")
        .register(registry);
  }

  private void gauge(String name, String description, Tags tags, Number value) {
    Gauge.builder("parley.retention." + name, () -> value)
        .description(description)
        .tags(tags)
        .register(registry);
  }

  private void count(String name, String description, long value) {
    Counter.builder("parley.retention." + name)
        .description(description)
        .register(registry)
        .increment((double) value);
  }
}
