package io.parley.api.group;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Groups;
import io.parley.group.internal.EntryTimes;
import io.parley.node.erasure.ErasedErrors;
import io.parley.node.group.GroupService;
import io.parley.node.group.Skipped;
import io.parley.node.writer.Write;
import io.parley.replica.EntryRef;
import io.parley.replica.GroupCell;
import io.parley.replica.GroupDefinition;
import io.parley.replica.Partitions;
import io.parley.replica.WriteBatch;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The writes that create and administer consumer groups. Each checks the rights first, then reads
 * the body, and then commits. A call of {@code request.fields()} without names only refuses a body
 * that has fields.
 */
public final class GroupWrites {
  private GroupWrites() {}

  public static CompletionStage<GroupResponse> put(GroupRequest request) {
    String name = GroupCell.requireName("group", request.name());
    request.rights().requireWriteName(name);
    JsonFields fields =
        request.fields("streams", "partitions", "start", "lease", "maxTries", "keep");
    // Resolve these rights now: the writer's thread checks them, and must not wait for views.
    List<String> statements = request.rights().statements().get();
    Rights rights = request.rights().withStatements(() -> statements);
    Write<Boolean> write =
        request
            .data()
            .groups()
            .putting(
                name,
                request.rights().isRestricted() ? request.user() : null,
                definition -> GroupRights.requireStreams(rights, name, definition),
                options(fields));
    return request
        .data()
        .batches()
        .commit(new Write<>(request.unlessOfSink(write.operation()), write.bytes()))
        .thenApply(
            created ->
                new GroupResponse(created ? 201 : 200, () -> GroupJson.summary(request.group())));
  }

  private static Function<WriteBatch, Groups.Options> options(JsonFields fields) {
    // The start, 0, is a dummy. The real one may be "now", which only the batch can resolve.
    Groups.Options requested =
        new Groups.Options(
            fields.texts("streams", "stream patterns").orElse(null),
            count(fields, "partitions", Partitions.MAX),
            0,
            fields.duration("lease", Groups.MAX_LEASE).orElse(null),
            count(fields, "maxTries", GroupDefinition.MAX_TRIES),
            count(fields, "keep", GroupDefinition.MAX_KEEP));
    // This call only validates the options, so that no oversized ones wait in the writer's queue.
    requested.applyTo(Groups.DEFAULTS);
    ToLongFunction<WriteBatch> from =
        GroupFields.timestamp(fields.has("start") ? GroupFields.start(fields) : "beginning");
    return batch ->
        new Groups.Options(
            requested.streams(),
            requested.partitions(),
            from.applyAsLong(batch),
            requested.lease(),
            requested.maxTries(),
            requested.keep());
  }

  private static @Nullable Integer count(JsonFields fields, String name, int max) {
    return fields.whole(name, 1, max).map(Long::intValue).orElse(null);
  }

  public static CompletionStage<GroupResponse> delete(GroupRequest request) {
    Group group = request.group();
    request.fields();
    String user = request.user();
    return request.run(
        group,
        0,
        batch -> {
          if (user != null && !GroupService.isOwner(batch, group.name(), user)) {
            throw new RequestException(
                ProblemKind.FORBIDDEN,
                "Only an administrator, or the restricted user who created it, may delete group \"%s\"."
                    .formatted(group.name()));
          }
          Groups.delete(batch, group.name());
        });
  }

  public static CompletionStage<GroupResponse> rewind(GroupRequest request) {
    return rewind(request, request.rewindable(), request.fields("start", "discardState"));
  }

  /** For a group that never has states to discard. */
  public static CompletionStage<GroupResponse> rewindStateless(GroupRequest request) {
    return rewind(request, request.rewindable(), request.fields("start"));
  }

  /**
   * Moves a group to a new start, which begins a new epoch (see {@link GroupFields}). The response
   * counts the entries that the group thereby skips.
   */
  private static CompletionStage<GroupResponse> rewind(
      GroupRequest request, Group group, JsonFields fields) {
    String start = GroupFields.start(fields);
    ToLongFunction<WriteBatch> from = GroupFields.timestamp(start);
    boolean discardState = fields.flag("discardState").orElse(false);
    // The slow reads happen here, so that they do not hold up the writer's thread. The count is
    // begun now and finished in the batch. Long.MAX_VALUE stands for "now".
    EntryTimes times = request.data().groups().parkedTimes(group);
    boolean overrun = !request.data().overruns().of(List.of(group)).get(0).isEmpty();
    Skipped.Count count =
        request.data().groupLag().skippedBy(group, GroupFields.time(start).orElse(Long.MAX_VALUE));
    return request.once(
        group,
        List.of("group-rewind", group.name(), start, discardState),
        batch -> {
          long time = from.applyAsLong(batch);
          // The listener needs the group as it was before the rewind, so it is read first.
          Group ended = Group.get(batch, group.name());
          VersionVector cursor = ended.partition(0).latest().cursor();
          Skipped skipped = count.finish(batch, time);
          // The rewind and the listener's writes are staged together or not at all.
          batch.together(
              () -> {
                Groups.rewind(batch, group.name(), time, discardState, times);
                request
                    .data()
                    .groups()
                    .rewindListener()
                    .rewound(batch, ended, cursor, Math.max(0, time), skipped, overrun);
              });
          JsonObjectBuilder json = GroupJson.summary(Group.get(batch, group.name()));
          return skipped.entries() == 0 ? json : json.add("skipped", GroupJson.skipped(skipped));
        });
  }

  public static CompletionStage<GroupResponse> assign(GroupRequest request, String partition) {
    Group group = request.group();
    return assign(
        request,
        group,
        partition,
        GroupFields.text(request.fields("member"), "member", "a live member's name"));
  }

  public static CompletionStage<GroupResponse> unassign(GroupRequest request, String partition) {
    Group group = request.group();
    request.fields();
    return assign(request, group, partition, null);
  }

  private static CompletionStage<GroupResponse> assign(
      GroupRequest request, Group group, String partition, @Nullable String member) {
    int number = GroupFields.partition(partition, group.definition().partitions());
    return request.run(group, 0, batch -> Groups.assign(batch, group.name(), number, member));
  }

  public static CompletionStage<GroupResponse> requestCheckpoint(GroupRequest request) {
    Group group = request.group();
    request.fields();
    return request
        .commit(group, batch -> Groups.requestCheckpoint(batch, group.name()))
        .thenApply(
            time ->
                new GroupResponse(
                    202, () -> Json.object().add("checkpointRequested", Times.rfc3339(time))));
  }

  public static CompletionStage<GroupResponse> replay(GroupRequest request) {
    return settle(request, false);
  }

  public static CompletionStage<GroupResponse> discard(GroupRequest request) {
    return settle(request, true);
  }

  /**
   * Asks the members to replay or to discard parked entries, which were set aside after too many
   * failures.
   */
  private static CompletionStage<GroupResponse> settle(GroupRequest request, boolean discard) {
    Group group = request.rewindable();
    JsonFields fields = request.fields("refs", "all");
    boolean all = fields.flag("all").orElse(false);
    Set<EntryRef> refs = GroupFields.refs(fields, "refs");
    if (all == fields.has("refs")) {
      throw RequestException.invalid(
          "body: got %s, want either refs or \"all\":true".formatted(all ? "both" : "neither"));
    }
    return request.once(
        group,
        List.of("group-parked", group.name(), discard, all, refs),
        batch -> {
          int count = Groups.requestReplay(batch, group.name(), all ? null : refs, discard);
          ErasedErrors.removeDiscarded(batch, group.name());
          return Json.object().add("count", count);
        });
  }
}
