package io.parley.api.group;

import io.parley.api.http.JsonFields;
import io.parley.api.text.Json;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Members;
import io.parley.node.writer.Operation;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.Partitions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The writes of a consumer group's member: renewing or ending its lease, acknowledging the entries
 * that it has processed, and reporting those that have failed.
 */
public final class MemberWrites {
  /** The heap that one origin of a cursor, or one ref, takes. */
  private static final int ITEM_BYTES = 100;

  private MemberWrites() {}

  public static CompletionStage<GroupResponse> renew(GroupRequest request, String member) {
    Group group = request.group();
    // Accept any partition number, because the group may have been created again with fewer.
    Set<Integer> holding =
        request
            .fields("holding")
            .wholes("holding", 0, Partitions.MAX - 1)
            .orElse(List.of())
            .stream()
            .map(Long::intValue)
            .collect(Collectors.toSet());
    // A renewal that would change nothing is answered without a write.
    Optional<Members.Lease> unchanged = Members.unchanged(group, member, holding);
    if (unchanged.isPresent()) {
      return CompletableFuture.completedFuture(
          new GroupResponse(200, () -> GroupJson.lease(group, unchanged.get())));
    }
    return request
        .commit(group, batch -> Members.renew(batch, group.name(), member, holding))
        .thenApply(lease -> new GroupResponse(200, () -> GroupJson.lease(request.group(), lease)));
  }

  public static CompletionStage<GroupResponse> leave(GroupRequest request, String member) {
    Group group = request.group();
    request.fields();
    return request.run(group, 0, batch -> Members.leave(batch, group.name(), member));
  }

  public static CompletionStage<GroupResponse> acknowledge(GroupRequest request, String member) {
    Group group = request.group();
    JsonFields fields = request.fields("epoch", "cursors", "replayed");
    String epoch = GroupFields.epoch(fields);
    if (!fields.has("cursors") && !fields.has("replayed")) {
      throw GroupFields.missing("cursors", "the cursors from a poll");
    }
    Map<Integer, VersionVector> cursors = GroupFields.cursors(fields).orElseGet(TreeMap::new);
    Set<EntryRef> replayed = GroupFields.refs(fields, "replayed");
    if (!replayed.isEmpty()) {
      // An acknowledgement works by partition. So a partition with a replayed entry but no cursor
      // gets the empty cursor, which acknowledges no further entries.
      group.partitions().stream()
          .filter(
              partition ->
                  partition.parked().stream().map(FailedEntry::ref).anyMatch(replayed::contains))
          .forEach(partition -> cursors.putIfAbsent(partition.number(), VersionVector.EMPTY));
    }
    // Equal cursors are one object (see GroupFields.cursors), so their memory counts once.
    int items =
        replayed.size() + cursors.values().stream().distinct().mapToInt(VersionVector::size).sum();
    return request.run(
        group,
        items * ITEM_BYTES,
        batch ->
            request
                .data()
                .groups()
                .progress(batch, group.name(), epoch, member)
                .acknowledge(cursors, replayed));
  }

  public static CompletionStage<GroupResponse> fail(GroupRequest request, String member) {
    Group group = request.group();
    JsonFields fields = request.fields("epoch", "ref", "error");
    String epoch = GroupFields.epoch(fields);
    EntryRef ref = GroupFields.ref(fields);
    String error = fields.text("error", "a string").orElse("");
    Operation<FailedEntry> failing =
        request.data().groups().failing(group, epoch, member, ref, error);
    return request.once(
        group,
        List.of("group-failure", group.name(), member, epoch, ref, error),
        batch -> {
          FailedEntry failed = failing.stage(batch);
          return Json.object().add("tries", failed.tries()).add("parked", failed.parked());
        });
  }
}
