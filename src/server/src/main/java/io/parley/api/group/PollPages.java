package io.parley.api.group;

import io.parley.access.Rights;
import io.parley.api.http.JsonFields;
import io.parley.api.http.Paging;
import io.parley.api.http.Queries;
import io.parley.api.log.ChangeJson;
import io.parley.api.log.FeedPages;
import io.parley.api.problem.ProblemKind;
import io.parley.api.problem.RequestException;
import io.parley.api.stream.FeedCursor;
import io.parley.api.stream.FilterQuery;
import io.parley.api.text.Json;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.node.DataServices;
import io.parley.node.group.EventChanges;
import io.parley.node.group.Poll;
import io.parley.node.group.PollService;
import io.parley.node.state.ConsumerChoices;
import io.parley.replica.EntryRef;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Parses the request and builds the response of a poll, by which a group's member fetches the
 * entries of its partitions. It runs on a server or in the in-memory cluster.
 */
public final class PollPages {
  private PollPages() {}

  /**
   * Checks the rights, and then the request. {@code changes} is null unless the member wants them.
   */
  public static Poll open(
      DataServices data,
      @Nullable EventChanges changes,
      LongSupplier time,
      Rights rights,
      String name,
      String member,
      Query query,
      GroupFields.Body body) {
    Supplier<Group> group = () -> GroupRights.writable(data.groups(), rights, name);
    // This checks the rights before the body is read. The poll gets the supplier, to check again.
    var _ = group.get();
    PollService.Request request = request(member, query, body);
    ConsumerChoices choices =
        FeedPages.choices(query.corrections(), changes != null, query.partial());
    if (changes == null) {
      return data.polls()
          .withCorrections(
              choices.stopsAtCorrection() || FilterQuery.wantsCorrections(query.corrections()))
          .open(group, request, choices, time);
    }
    if (request.cursors() == null) {
      throw GroupFields.missing(
          "cursors", "the cursors of the partitions, which changes=true needs");
    }
    return data.polls().withChanges(changes).open(group, request, choices, time);
  }

  /** The parameters {@code limit}, {@code wait}, {@code corrections} and {@code partial}. */
  public record Query(
      @Nullable String limit,
      @Nullable String maxWait,
      @Nullable String corrections,
      @Nullable String partial) {}

  private static PollService.Request request(String member, Query query, GroupFields.Body body) {
    JsonFields fields = body.read(List.of("epoch", "cursors", "replay"));
    SortedMap<Integer, VersionVector> cursors = GroupFields.cursors(fields).orElse(null);
    List<EntryRef> replay = List.copyOf(GroupFields.refs(fields, "replay"));
    if (cursors == null && !replay.isEmpty()) {
      throw GroupFields.missing("cursors", "the cursors of the partitions, which replay needs");
    }
    // Cursors need their epoch (see GroupFields). Otherwise those from before a rewind would be
    // taken for current ones, and undo it.
    String epoch = cursors != null || fields.has("epoch") ? GroupFields.epoch(fields) : null;
    return new PollService.Request(
        member,
        epoch,
        cursors,
        replay,
        Paging.limit(query.limit()),
        Queries.maxWait(query.maxWait(), Duration.ZERO));
  }

  /** Reads a page. Fails with {@link ProblemKind#BEHIND} if this node can deliver nothing yet. */
  public static byte[] read(Poll poll) {
    PollService.Result page;
    try {
      page = poll.read();
    } catch (ConsumerChoices.Stopped e) {
      throw e.isGap()
          ? new RequestException(
              ProblemKind.CURSOR_EXPIRED,
              e.getMessage()
                  + ". To go on without them, poll with partial=true, or rewind the group.")
          : FeedPages.unhandledCorrection(e);
    }
    if (page.behind() && page.items().isEmpty()) {
      throw new RequestException(
          ProblemKind.BEHIND,
          "This node has not received all writes that the cursors or replays need, or a fork must be resolved first; retry, or ask another node");
    }
    Map<VersionVector, String> encoded = new HashMap<>();
    JsonObjectBuilder cursors = Json.object();
    page.cursors()
        .forEach(
            (partition, cursor) ->
                cursors.add(
                    partition.toString(), encoded.computeIfAbsent(cursor, FeedCursor::encode)));
    List<String> replayed = page.replayed().stream().map(EntryRef::toString).toList();
    JsonObjectBuilder fields =
        Json.object()
            .add("epoch", page.epoch().toString())
            .add("cursors", cursors)
            .add("replayed", Json.strings(replayed))
            .add("more", page.more());
    return Paging.bytes(
        page.items(), PollPages::item, poll.isOverrun() ? fields.add("overrun", true) : fields);
  }

  private static byte[] item(PollService.Item item) {
    JsonObjectBuilder json = Json.object().add("partition", item.partition()).add("ref", ref(item));
    return ChangeJson.of(item, item.replay() ? json.add("replay", true) : json);
  }

  private static String ref(PollService.Item item) {
    return EntryRef.of(item.entry()).toString();
  }
}
