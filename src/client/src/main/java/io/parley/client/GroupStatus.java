package io.parley.client;

import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A consumer group as one node sees it.
 *
 * @param lag of the stored cursors, so it includes entries handled since the last checkpoint; a
 *     lower limit if it is very large
 * @param members those whose lease runs
 * @param checkpoints those with changed states, since the last rewind
 * @param meanCheckpoint their mean duration
 * @param overrun whether a stored cursor is behind entries that have expired, or has passed entries
 *     that expired during the load of a savepoint
 * @since 1.0.0
 */
public record GroupStatus(
    String name,
    List<String> streams,
    Lag lag,
    List<String> members,
    List<Assignment> partitions,
    long moves,
    long checkpoints,
    Duration meanCheckpoint,
    long stateBytes,
    long parked,
    boolean overrun) {
  /** A group that retention has not overtaken. */
  public GroupStatus(
      String name,
      List<String> streams,
      Lag lag,
      List<String> members,
      List<Assignment> partitions,
      long moves,
      long checkpoints,
      Duration meanCheckpoint,
      long stateBytes,
      long parked) {
    this(
        name,
        streams,
        lag,
        members,
        partitions,
        moves,
        checkpoints,
        meanCheckpoint,
        stateBytes,
        parked,
        false);
  }

  /**
   * One partition.
   *
   * @param checkpoint the number of its latest checkpoint; 0 if there is none
   * @since 1.0.0
   */
  public record Assignment(
      int partition,
      Optional<String> owner,
      Lag lag,
      long parked,
      long checkpoint,
      long stateBytes) {}

  static GroupStatus of(JsonObject json) {
    JsonObject statistics = json.object("statistics");
    return new GroupStatus(
        json.text("name"),
        json.items("streams").stream().map(Json::text).toList(),
        lagOf(json),
        json.objects("members", member -> member.text("name")),
        json.objects("assignments", GroupStatus::assignment),
        statistics.number("moves"),
        statistics.number("checkpoints"),
        duration(statistics.json("meanCheckpointMillis"), 1e6),
        statistics.number("stateBytes"),
        statistics.number("parked"),
        json.isTrue("overrun"));
  }

  private static Assignment assignment(JsonObject json) {
    JsonObject checkpoint = json.object("checkpoint");
    boolean found = json.has("checkpoint");
    return new Assignment(
        (int) json.number("partition"),
        json.find("owner"),
        lagOf(json),
        json.number("parked"),
        found ? checkpoint.number("number") : 0,
        found ? checkpoint.number("bytes") : 0);
  }

  private static Lag lagOf(JsonObject json) {
    JsonObject lag = json.object("lag");
    return new Lag(lag.number("entries"), duration(lag.json("seconds"), 1e9));
  }

  private static Duration duration(String number, double nanosPerUnit) {
    return Duration.ofNanos(Math.round(Double.parseDouble(number) * nanosPerUnit));
  }
}
