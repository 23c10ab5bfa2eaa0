package io.parley.api.group;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.response.DataWrite;
import io.parley.group.Group;
import io.parley.node.DataServices;
import io.parley.node.group.GroupService;
import io.parley.node.writer.Operation;
import io.parley.replica.WriteBatch;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request that changes a group, on a server or in the in-memory cluster.
 *
 * @param name the group's, not yet validated
 * @param key the idempotency key, which only requests that are not idempotent use
 * @param user the caller's name; null for an administrator
 */
public record GroupRequest(
    DataServices data,
    Rights rights,
    String name,
    GroupFields.Body body,
    @Nullable String key,
    @Nullable String user) {

  /** An administrator's request. */
  public GroupRequest(
      DataServices data, Rights rights, String name, GroupFields.Body body, @Nullable String key) {
    this(data, rights, name, body, key, null);
  }

  /** Returns the group if the caller may change it. See {@link GroupRights#writable}. */
  Group group() {
    return GroupRights.writable(data.groups(), rights, name);
  }

  Group rewindable() {
    return GroupRights.rewindable(data.groups(), rights, name);
  }

  /**
   * Makes a change fail if a sink owns the group. This is checked in the commit, because a sink may
   * have taken the name since the group was read.
   */
  <T> Operation<T> unlessOfSink(Operation<T> change) {
    return batch -> {
      GroupService.requireNoSink(batch::named, name);
      return change.stage(batch);
    };
  }

  /** Reads the body, and refuses other fields than these. Without arguments, it refuses any. */
  JsonFields fields(String... known) {
    return body.read(List.of(known));
  }

  <T> CompletionStage<T> commit(Group group, Operation<T> change) {
    return data.batches().commit(data.groups().changing(group, 0, unlessOfSink(change)));
  }

  /** Commits a change that has no result, and holds {@code bytes} while it waits. */
  CompletionStage<GroupResponse> run(Group group, int bytes, Consumer<WriteBatch> change) {
    return data.batches()
        .commit(
            data.groups()
                .changing(
                    group,
                    bytes,
                    unlessOfSink(
                        batch -> {
                          change.accept(batch);
                          return GroupResponse.NO_CONTENT;
                        })));
  }

  /** Commits a change under the key. For {@code request} see {@link DataWrite}. */
  CompletionStage<GroupResponse> once(
      Group group, List<?> request, Operation<JsonObjectBuilder> change) {
    return new DataWrite<>(data.groups().changing(group, 0, change), json -> json, request)
        .commit(key, data)
        .thenApply(json -> new GroupResponse(200, json));
  }
}
