package io.parley.client.internal.outbox;

import io.parley.client.Outbox;
import io.parley.client.ReplicationLevel;
import io.parley.client.internal.http.BatchJson;
import io.parley.client.internal.http.Request;
import io.parley.client.internal.json.Json;
import io.parley.client.internal.json.JsonObject;
import io.parley.client.internal.operation.Append;
import io.parley.client.internal.operation.Operation;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An atomic batch or a correction that waits in the {@link Outbox} for the {@link OrderedSender}.
 * The payload of its row is a line of JSON with the path, the level and the event, followed by the
 * body of its request.
 *
 * @param path the path of the request
 * @param event a hash of how a correction names its event, by which the corrections of one event
 *     stay in order; empty for a batch
 */
public record OrderedWrite(String path, ReplicationLevel level, String event, String body) {
  static final String MEDIA_TYPE = "application/vnd.parley.outbox-request";

  /**
   * The operations that a second node may get too. Appends are among them because each has an
   * identity.
   */
  private static final Set<String> REPEATABLE = Set.of("append", "raise", "put", "delete");

  private static final Set<String> COUNTING = Set.of("increment", "decrement");
  private static final AtomicLong LAST_WRITTEN = new AtomicLong();

  /** Creates the write for an atomic batch. Each append in it must have an identity. */
  public static OrderedWrite batch(ReplicationLevel level, List<Operation> operations) {
    return batch(level, operations.stream().map(BatchJson::line));
  }

  private static OrderedWrite batch(ReplicationLevel level, Stream<String> lines) {
    return new OrderedWrite(
        "batch?atomic=true", level, "", lines.collect(Collectors.joining("\n")));
  }

  static OrderedWrite of(OutboxRow row) {
    String[] parts = new String(row.payload(), StandardCharsets.UTF_8).split("\n", 2);
    JsonObject header = Json.members(parts[0]);
    return new OrderedWrite(
        header.text("path"),
        new ReplicationLevel(header.text("nodes"), Duration.ofSeconds(header.number("wait"))),
        header.text("event"),
        parts[1]);
  }

  /** A new row. Its time is in microseconds, and rises even if the clock does not. */
  public OutboxRow toRow() {
    String header =
        Json.object(
            Map.of(
                "path",
                Json.quoted(path),
                "nodes",
                Json.quoted(level.nodes()),
                "wait",
                level.timeout().toSeconds(),
                "event",
                Json.quoted(event)));
    long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    return new OutboxRow(
        Append.newId(),
        LAST_WRITTEN.updateAndGet(last -> Math.max(last + 1, now)),
        MEDIA_TYPE,
        (header + "\n" + body).getBytes(StandardCharsets.UTF_8));
  }

  boolean isCorrection() {
    return !event.isEmpty();
  }

  boolean canShareRequestWith(OrderedWrite other) {
    return !isCorrection() && !other.isCorrection() && level.equals(other.level);
  }

  /** The one request for rows that can share it. */
  static OrderedWrite join(List<OutboxRow> rows) {
    OrderedWrite first = of(rows.get(0));
    return rows.size() == 1 ? first : batch(first.level, rows.stream().map(row -> of(row).body));
  }

  Request request() {
    return new Request(
        "POST",
        path,
        isCorrection() ? "application/json" : "application/x-ndjson",
        BodyPublishers.ofString(body));
  }

  /** Whether a second node may get it, although the first may have taken it. */
  boolean isRepeatable() {
    return operations().allMatch(REPEATABLE::contains);
  }

  /**
   * Whether the write consists only of repeatable lines and changes of counters. The first can go
   * to another node. The second can wait, because their order matters only against a reset.
   */
  boolean isDivisible() {
    return operations()
        .allMatch(operation -> REPEATABLE.contains(operation) || COUNTING.contains(operation));
  }

  boolean hasReset() {
    return operations().anyMatch(operation -> operation.startsWith("reset"));
  }

  OrderedWrite repeatablePart() {
    return part(REPEATABLE);
  }

  OrderedWrite countingPart() {
    return part(COUNTING);
  }

  private OrderedWrite part(Set<String> operations) {
    return batch(level, body.lines().filter(line -> operations.contains(operation(line))));
  }

  private Stream<String> operations() {
    return isCorrection() ? Stream.empty() : body.lines().map(OrderedWrite::operation);
  }

  /**
   * Returns a line's operation. A line with a condition gets a name that is in neither set, because
   * a repeat would fail on the result of its own first attempt.
   */
  private static String operation(String line) {
    JsonObject write = Json.members(line);
    return write.has("ifMatch") || write.has("ifNoneMatch") ? "conditional" : write.text("op");
  }
}
