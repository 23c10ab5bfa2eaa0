package io.parley.api.group;

import io.parley.access.Rights;
import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.log.EntryJson;
import io.parley.api.problem.RequestException;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.group.Group;
import io.parley.group.Moves;
import io.parley.group.Partition;
import io.parley.node.DataServices;
import io.parley.node.group.GroupLag;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.FailedEntry;
import io.parley.replica.Move;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The reads of consumer groups, as a caller may see them. The methods take parameters as they were
 * sent.
 */
public record GroupReads(DataServices data, Rights rights) {
  // These letters mark the cursors of the two lists, so that neither takes those of another.
  private static final char GROUPS = 'g';
  private static final char PARKED = 'f';

  private record Parked(Partition partition, FailedEntry entry) {}

  public JsonObjectBuilder list(@Nullable String limit, @Nullable String after) {
    String last = after == null ? "" : Cursor.decode(GROUPS, after);
    int max = Paging.limit(limit);
    List<Group> rest =
        data.groups().all().stream()
            .filter(group -> group.name().compareTo(last) > 0 && GroupRights.mayRead(rights, group))
            .toList();
    List<Group> shown = rest.stream().limit(max).toList();
    List<GroupLag.Report> lags = data.groupLag().of(shown);
    List<Set<Integer>> overruns = data.overruns().of(shown);
    return Paging.page(
        IntStream.range(0, shown.size()).boxed().toList(),
        rest.size() > max,
        i ->
            withLag(
                GroupJson.summary(shown.get(i)), lags.get(i).total(), !overruns.get(i).isEmpty()),
        i -> Cursor.encode(GROUPS, shown.get(i).name()));
  }

  public JsonObjectBuilder one(String name) {
    Group group = group(name);
    GroupLag.Report lag = data.groupLag().of(group);
    Set<Integer> overrun = data.overruns().of(List.of(group)).get(0);
    return withLag(GroupJson.summary(group), lag.total(), !overrun.isEmpty())
        .add("members", Json.array(group.members(), lease -> GroupJson.member(group, lease)))
        .add(
            "assignments",
            Json.array(
                group.partitions(),
                one ->
                    withLag(
                        assignment(group, one),
                        lag.partitions().get(one.number()),
                        overrun.contains(one.number()))));
  }

  private JsonObjectBuilder assignment(Group group, Partition partition) {
    JsonObjectBuilder json = GroupJson.assignment(group, partition);
    GroupJson.waitingAt(partition).ifPresent(entry -> json.add("waiting", json(group, entry)));
    return json;
  }

  /**
   * Adds the lag, and whether the group is <b>overrun</b>, which means that entries were removed
   * before it had handled them.
   */
  private static JsonObjectBuilder withLag(
      JsonObjectBuilder json, GroupLag.Lag lag, boolean overrun) {
    if (overrun) {
      json.add("overrun", true);
    }
    return json.add("lag", GroupJson.lag(lag));
  }

  /**
   * A page of the parked entries, which were set aside after too many failures. They are ordered by
   * ref, which a further failure does not change.
   */
  public JsonObjectBuilder parked(String name, @Nullable String limit, @Nullable String after) {
    Group group = group(name);
    NavigableMap<EntryRef, Parked> all = new TreeMap<>();
    for (Partition partition : group.partitions()) {
      partition.parked().forEach(entry -> all.put(entry.ref(), new Parked(partition, entry)));
    }
    Map<EntryRef, Parked> rest =
        after == null ? all : all.tailMap(EntryRef.parse(Cursor.decode(PARKED, after)), false);
    return Paging.first(
        Paging.limit(limit),
        List.copyOf(rest.values()),
        one -> json(group, one),
        one -> Cursor.encode(PARKED, one.entry().ref().toString()));
  }

  private JsonObjectBuilder json(Group group, Parked parked) {
    return json(group, parked.entry())
        .add("partition", parked.partition().number())
        .add("replay", parked.partition().toReplay().contains(parked.entry()));
  }

  /**
   * Describes an entry that has failed. A member can report any ref whose entry retention has cut,
   * so the entry's details are shown only if it is in the group's streams.
   */
  private JsonObjectBuilder json(Group group, FailedEntry failed) {
    JsonObjectBuilder json =
        GroupJson.failed(failed)
            .add("time", Times.rfc3339(failed.time()))
            .add("origin", failed.ref().origin().toString());
    // Starting at 0 drops the group's start time, so that the filter checks only the streams.
    Optional<Entry> entry =
        data.wholeLog().entry(failed.ref(), group.definition().startingAt(0).filter());
    entry.ifPresent(one -> json.add("sequence", one.sequence()).add("stream", one.stream()));
    entry.map(one -> one.attributes().key()).ifPresent(key -> json.add("key", key));
    entry.ifPresent(one -> EntryJson.addAbsence(json, one));
    return json;
  }

  /**
   * Shows which partitions would move if these members joined or left, or with these manual
   * assignments. It changes nothing.
   */
  public JsonObjectBuilder rebalance(
      String name, List<String> join, List<String> leave, List<String> assign) {
    Group group = group(name);
    List<Move> moves =
        Moves.preview(group, new TreeSet<>(join), new TreeSet<>(leave), assignments(group, assign));
    return Json.object()
        .add("moves", Json.array(moves, GroupJson::move))
        .add("bytes", moves.stream().mapToLong(Move::bytes).sum());
  }

  private static Map<Integer, String> assignments(Group group, List<String> texts) {
    Map<Integer, String> assigned = new TreeMap<>();
    for (String text : new TreeSet<>(texts)) {
      String[] parts = text.split(":", 2);
      if (parts.length < 2) {
        throw RequestException.invalid(
            "assign: got %s, want a partition and a member, such as 3:worker-1"
                .formatted(Quoted.of(text)));
      }
      if (assigned.put(GroupFields.partition(parts[0], group.definition().partitions()), parts[1])
          != null) {
        throw RequestException.invalid(
            "assign: got two members for partition %s, want one".formatted(parts[0]));
      }
    }
    return assigned;
  }

  public JsonObjectBuilder moves(String name) {
    return Paging.page(
        group(name).moves(),
        Optional.empty(),
        move -> GroupJson.move(move).add("time", Times.rfc3339(move.time())));
  }

  private Group group(String name) {
    return GroupRights.readable(data.groups(), rights, name);
  }
}
