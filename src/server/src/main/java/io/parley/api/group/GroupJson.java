package io.parley.api.group;

import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.group.Group;
import io.parley.group.Members;
import io.parley.group.Partition;
import io.parley.node.group.GroupLag;
import io.parley.node.group.Skipped;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupDefinition;
import io.parley.replica.MemberCell;
import io.parley.replica.Move;
import io.parley.replica.PartitionCheckpoint;
import io.parley.replica.StateRef;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The JSON of consumer groups, and of their members, partitions and checkpoints. */
public final class GroupJson {
  private GroupJson() {}

  /** A group without its lag. */
  static JsonObjectBuilder summary(Group group) {
    GroupDefinition definition = group.definition();
    Group.Statistics totals = group.statistics();
    return Json.object()
        .add("name", group.name())
        .add("epoch", group.epoch().toString())
        .add("streams", Json.strings(definition.streams()))
        .add("partitions", definition.partitions())
        .add("start", definition.from() == 0 ? "beginning" : Times.rfc3339(definition.from()))
        .add("lease", Times.duration(definition.leaseMicros()))
        .add("maxTries", definition.maxTries())
        .add("keep", definition.keep())
        .add(
            "statistics",
            Json.object()
                .add("members", totals.members())
                .add("moves", totals.moves())
                .add("checkpoints", totals.checkpoints())
                .add("meanCheckpointMillis", totals.meanCheckpointMillis())
                .add("stateBytes", totals.stateBytes())
                .add("parked", totals.parked())
                .add(
                    "waiting",
                    group.partitions().stream().filter(one -> waitingAt(one).isPresent()).count()));
  }

  public static JsonObjectBuilder lag(GroupLag.Lag lag) {
    return Json.object()
        .add("entries", lag.entries())
        .add("seconds", lag.seconds())
        .add("exact", lag.exact());
  }

  public static JsonObjectBuilder skipped(Skipped skipped) {
    return Json.object()
        .add("entries", skipped.entries())
        .add("exact", skipped.exact())
        .add("oldest", Times.rfc3339(skipped.oldest()));
  }

  static JsonObjectBuilder member(Group group, MemberCell lease) {
    return Json.object()
        .add("name", lease.member())
        .add("node", lease.origin().node())
        .add("expires", Times.rfc3339(group.expires(lease)))
        .add("partitions", numbers(group.placement().ownedBy(lease.member())));
  }

  /** A partition without its lag. */
  static JsonObjectBuilder assignment(Group group, Partition partition) {
    int number = partition.number();
    JsonObjectBuilder json = Json.object().add("partition", number);
    group.placement().owner(number).ifPresent(member -> json.add("owner", member));
    group.placement().target(number).ifPresent(member -> json.add("target", member));
    Optional.ofNullable(group.assigned().get(number))
        .ifPresent(member -> json.add("assigned", member));
    json.add("cursor", FeedCursor.encode(partition.latest().cursor()))
        .add("parked", partition.parked().size());
    return partition.checkpoints().isEmpty()
        ? json
        : json.add("checkpoint", checkpoint(partition.latest()));
  }

  /** The entry that has failed, and that the partition has neither parked nor passed. */
  static Optional<FailedEntry> waitingAt(Partition partition) {
    PartitionCheckpoint latest = partition.latest();
    return latest.failed().stream()
        .filter(one -> !one.parked() && !one.ref().isCoveredBy(latest.cursor()))
        .max(Comparator.comparingLong(FailedEntry::time));
  }

  /** The response to a renewal. */
  static JsonObjectBuilder lease(Group group, Members.Lease lease) {
    List<Partition> held = lease.held().stream().map(group::partition).toList();
    JsonObjectBuilder checkpoints = Json.object();
    held.forEach(one -> checkpoints.add(Integer.toString(one.number()), id(one.latest())));
    JsonObjectBuilder json =
        Json.object()
            .add("epoch", group.epoch().toString())
            .add("lease", Times.duration(group.definition().leaseMicros()))
            .add("maxTries", group.definition().maxTries())
            .add("streams", Json.strings(group.definition().streams()))
            .add("partitionCount", group.definition().partitions())
            .add("expires", Times.rfc3339(lease.expires()))
            .add("partitions", numbers(lease.partitions()))
            .add("revoked", numbers(lease.revoked()))
            .add("pending", numbers(lease.pending()))
            .add("checkpoints", checkpoints)
            .add("replay", requests(held, Partition::toReplay))
            .add("discard", requests(held, Partition::toDiscard));
    long requested = group.cell().checkpointRequested();
    return requested == 0 ? json : json.add("checkpointRequested", Times.rfc3339(requested));
  }

  private static JsonArrayBuilder requests(
      List<Partition> partitions, Function<Partition, List<FailedEntry>> requested) {
    JsonArrayBuilder json = Json.array();
    for (Partition partition : partitions) {
      for (FailedEntry entry : requested.apply(partition)) {
        json.add(
            Json.object()
                .add("partition", partition.number())
                .add("ref", entry.ref().toString())
                .add("tries", entry.tries()));
      }
    }
    return json;
  }

  public static String id(PartitionCheckpoint checkpoint) {
    return checkpoint.id().hex();
  }

  public static JsonObjectBuilder checkpoint(PartitionCheckpoint checkpoint) {
    return Json.object()
        .add("id", id(checkpoint))
        .add("number", checkpoint.number())
        .add("time", Times.rfc3339(checkpoint.time()))
        .add("member", checkpoint.member())
        .add("cursor", FeedCursor.encode(checkpoint.cursor()))
        .add("bytes", checkpoint.bytes())
        .add("states", Json.array(checkpoint.states(), GroupJson::state));
  }

  private static JsonObjectBuilder state(StateRef state) {
    JsonObjectBuilder json =
        Json.object()
            .add("name", state.name())
            .add("format", state.format())
            .add("size", state.size());
    return state.size() == 0 ? json : json.add("root", state.root().hex());
  }

  /** A parked entry as a checkpoint lists it. */
  public static JsonObjectBuilder failed(FailedEntry entry) {
    return Json.object()
        .add("ref", entry.ref().toString())
        .add("tries", entry.tries())
        .add("error", entry.error());
  }

  /** A move without its time. */
  static JsonObjectBuilder move(Move move) {
    JsonObjectBuilder json = Json.object().add("partition", move.partition());
    Optional.ofNullable(move.from()).ifPresent(member -> json.add("from", member));
    return json.add("to", move.to())
        .add("bytes", move.bytes())
        .add("reason", Json.label(move.reason()));
  }

  private static JsonArrayBuilder numbers(List<Integer> numbers) {
    return Json.PROVIDER.createArrayBuilder(numbers);
  }
}
