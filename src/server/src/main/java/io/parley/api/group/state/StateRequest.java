package io.parley.api.group.state;

import io.parley.access.Rights;
import io.parley.api.group.GroupFields;
import io.parley.api.group.GroupJson;
import io.parley.api.group.GroupRights;
import io.parley.api.stream.FeedCursor;
import io.parley.api.text.Json;
import io.parley.group.Group;
import io.parley.node.DataServices;
import io.parley.node.config.LimitSettings;
import io.parley.node.group.PartitionStateReader;
import io.parley.node.group.PartitionStates;
import io.parley.node.group.Restoration;
import io.parley.replica.FailedEntry;
import io.parley.replica.GroupCell;
import io.parley.replica.PartitionCheckpoint;
import jakarta.json.JsonObjectBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** A request about one partition's states, on a server or in the in-memory cluster. */
public record StateRequest(
    DataServices data,
    PartitionStates states,
    String user,
    Rights rights,
    String group,
    String partition) {

  /**
   * Stores a state.
   *
   * @param body opens the body with a limit on its bytes
   */
  public JsonObjectBuilder upload(
      @Nullable String base,
      @Nullable String size,
      @Nullable String chunks,
      IntFunction<InputStream> body)
      throws IOException {
    Group found = GroupRights.writable(data.groups(), rights, group);
    return states
        .upload(
            user,
            found,
            number(found),
            StateFields.patch(base, size, chunks, maxBytes()),
            body.apply(maxBytes()))
        .map(state -> Json.object().add("size", state.size()).add("root", state.root().hex()))
        .orElseGet(() -> Json.object().add("size", 0));
  }

  public CompletionStage<PartitionCheckpoint> checkpoint(GroupFields.Body body) {
    Group found = GroupRights.writable(data.groups(), rights, group);
    return states.checkpoint(found, number(found), StateFields.checkpoint(body, maxBytes()));
  }

  public JsonObjectBuilder checkpoints() {
    Group found = GroupRights.readable(data.groups(), rights, group);
    return Json.object()
        .add(
            "items",
            Json.array(found.partition(number(found)).checkpoints(), GroupJson::checkpoint));
  }

  public JsonObjectBuilder restore() {
    Group found = GroupRights.readable(data.groups(), rights, group);
    int number = number(found);
    Restoration restoration = states.reader().restore(user, found, number);
    PartitionCheckpoint from = restoration.checkpoint().orElse(PartitionCheckpoint.START);
    JsonObjectBuilder json =
        Json.object()
            .add("result", Json.label(restoration.result()))
            .add("epoch", found.epoch().toString())
            .add("latest", GroupJson.id(found.partition(number).latest()))
            .add("cursor", FeedCursor.encode(from.cursor()));
    restoration.checkpoint().ifPresent(one -> json.add("checkpoint", GroupJson.checkpoint(one)));
    List<FailedEntry> parked =
        restoration.checkpoint().isPresent() ? from.parked() : found.partition(number).leftOver();
    return json.add("parked", Json.array(parked, GroupJson::failed))
        .add("skipped", Json.array(restoration.skipped(), StateRequest::skipped))
        .add("maxStateBytes", maxBytes())
        .add("maxParked", PartitionCheckpoint.MAX_FAILED);
  }

  private static JsonObjectBuilder skipped(Restoration.Skipped skipped) {
    return Json.object()
        .add("id", GroupJson.id(skipped.checkpoint()))
        .add("number", skipped.checkpoint().number())
        .add("reason", Json.label(skipped.reason()))
        .add("detail", skipped.detail());
  }

  /** The caller closes the result. */
  public PartitionStateReader.OpenStates download(String name, @Nullable String root) {
    Group found = GroupRights.readable(data.groups(), rights, group);
    return states
        .reader()
        .open(
            user,
            found,
            number(found),
            GroupCell.requireName("state", name),
            Optional.ofNullable(root).map(text -> StateFields.root("root", text)));
  }

  private int number(Group found) {
    return GroupFields.partition(partition, found.definition().partitions());
  }

  private int maxBytes() {
    return data.settings().get(LimitSettings.MAX_GROUP_STATE);
  }
}
