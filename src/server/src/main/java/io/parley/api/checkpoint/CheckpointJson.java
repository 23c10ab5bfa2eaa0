package io.parley.api.checkpoint;

import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.checkpoint.Checkpoint;
import io.parley.checkpoint.CheckpointPolicy;
import io.parley.checkpoint.Checkpoints;
import io.parley.node.checkpoint.CheckpointReport;
import io.parley.node.checkpoint.CheckpointView;
import io.parley.node.checkpoint.StoredStates;
import io.parley.replica.HeaderCell;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;

/**
 * The JSON of checkpoints and their states. In the code, a <b>barrier</b> is the record that opens
 * a checkpoint, and a <b>header</b> gives the size, root hash and logical time of one participant's
 * state.
 */
public final class CheckpointJson {
  private CheckpointJson() {}

  public static JsonObjectBuilder of(CheckpointView view) {
    Checkpoint checkpoint = view.checkpoint();
    JsonObjectBuilder json = withoutStates(view).add("nodes", nodes(checkpoint));
    view.combinedRoot()
        .ifPresent(
            root ->
                json.add("combinedRoot", root.hex())
                    .add("minLogicalTime", exact(checkpoint.minLogicalTime()))
                    .add("maxLogicalTime", exact(checkpoint.maxLogicalTime())));
    if (!checkpoint.conflicts().isEmpty()) {
      json.add(
          "conflicts",
          Json.strings(checkpoint.conflicts().stream().map(ConflictText::of).toList()));
    }
    return json;
  }

  /** The checkpoint without its states, for a caller who may open it but not read it. */
  static JsonObjectBuilder withoutStates(CheckpointView view) {
    Checkpoint checkpoint = view.checkpoint();
    JsonObjectBuilder json = Json.object().add("id", checkpoint.id());
    Optional.ofNullable(checkpoint.series()).ifPresent(series -> json.add("series", series));
    json.add("status", Json.label(view.status()))
        .add("automatic", checkpoint.barrier().automatic())
        .add("opened", Times.rfc3339(checkpoint.openedAt()))
        .add("deadline", Times.rfc3339(checkpoint.deadline()));
    if (checkpoint.complete()) {
      json.add("completed", Times.rfc3339(checkpoint.completedAt()));
    }
    return json.add("expectedNodes", Json.strings(checkpoint.expected()))
        .add("missingNodes", Json.strings(checkpoint.missing()))
        .add("nodes", Json.object());
  }

  private static JsonObjectBuilder nodes(Checkpoint checkpoint) {
    JsonObjectBuilder nodes = Json.object();
    checkpoint
        .headers()
        .forEach(
            (node, header) ->
                nodes.add(
                    node,
                    state(header)
                        .add("submitted", Times.rfc3339(header.timestamp()))
                        .add("by", header.origin().toString())));
    return nodes;
  }

  private static JsonObjectBuilder state(HeaderCell header) {
    return Json.object()
        .add("root", header.root().hex())
        .add("size", header.size())
        .add("logicalTime", exact(header.logicalTime()));
  }

  /** The result of a submission, and the checkpoint's status after it. */
  public static JsonObjectBuilder submitted(HeaderCell header, CheckpointView view) {
    return Json.object()
        .add("id", header.id())
        .add("node", header.node())
        .addAll(state(header))
        .add("status", Json.label(view.status()))
        .add("missingNodes", Json.strings(view.checkpoint().missing()));
  }

  public static JsonObjectBuilder ended(String id, Checkpoints.Ended ended) {
    return Json.object().add("id", id).add("ended", Json.label(ended));
  }

  static JsonObjectBuilder increment(StoredStates.Increment increment) {
    JsonObjectBuilder json =
        Json.object().add("size", increment.size()).add("newBytes", increment.newBytes());
    increment.since().ifPresent(id -> json.add("since", id));
    return json;
  }

  static JsonObjectBuilder report(CheckpointReport report) {
    return Json.object()
        .add("valid", report.valid())
        .add("chunks", report.chunks())
        .add("mismatches", Json.strings(report.mismatches()));
  }

  static JsonObjectBuilder policy(CheckpointPolicy policy) {
    JsonObjectBuilder json = Json.object();
    policy
        .interval()
        .ifPresentOrElse(
            interval -> json.add("interval", interval.toString()), () -> json.addNull("interval"));
    return json.add("timeout", policy.timeout().toString()).add("retain", policy.retain());
  }

  /** As a string, so that no client rounds it. */
  private static String exact(long number) {
    return Long.toString(number);
  }
}
