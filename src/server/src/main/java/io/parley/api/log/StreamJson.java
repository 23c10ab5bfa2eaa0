package io.parley.api.log;

import io.parley.access.Rights;
import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.stream.FilterQuery;
import io.parley.api.text.Json;
import io.parley.api.text.Quoted;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.node.DataServices;
import io.parley.node.error.UnknownNameException;
import io.parley.node.retention.AppliedPolicy;
import io.parley.node.retention.CorrectionLocks;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.StreamService;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.LogIndex.SequenceRange;
import io.parley.replica.LogIndex.StreamSummary;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.CleanerStatus;
import io.parley.retention.Hold;
import io.parley.text.internal.Warning;
import jakarta.json.JsonObjectBuilder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Streams and sources as a caller may see them, on a server or in the in-memory cluster. */
@NullMarked
public final class StreamJson {
  /** Marks the cursors of the list of streams; see {@link Cursor}. */
  private static final char LIST = 's';

  private StreamJson() {}

  /**
   * A page of the streams that have entries, locally or in the archive, or a policy of their own.
   * Each page also has the policies of all patterns that can match a selected stream. The query's
   * parameters are taken as they were sent.
   */
  public static JsonObjectBuilder list(
      DataServices data,
      CleanerStatus cleaner,
      Rights rights,
      List<String> patterns,
      @Nullable String limit,
      @Nullable String after) {
    EntryFilter filter = rights.narrow(EntryFilter.ALL.inStreams(FilterQuery.patterns(patterns)));
    int max = Paging.limit(limit);
    String last = after == null ? "" : Cursor.decode(LIST, after);
    Policies<RetentionCell, RetentionLimits> policies = data.retention().policies().all();
    CorrectionLocks locks = data.retention().policies().correctionLocks();
    // Patterns are under the key true, and the names of single streams under false.
    Map<Boolean, List<String>> withPolicy =
        Stream.of(policies.names(), locks.names())
            .flatMap(Collection::stream)
            .distinct()
            .collect(Collectors.partitioningBy(Patterns::hasWildcard));
    NavigableSet<String> names = new TreeSet<>(data.streams().names());
    withPolicy.getOrDefault(false, List.of()).stream()
        .filter(name -> hasEffect(policies, locks, name))
        .forEach(names::add);
    ArchivedCounts archived = data.wholeLog().counts();
    names.addAll(archived.streams());
    List<String> shown =
        withPolicy.getOrDefault(true, List.of()).stream()
            .filter(pattern -> maySelect(filter.streams(), pattern))
            .sorted(Patterns.BY_SPECIFICITY)
            .toList();
    return Paging.first(
            max,
            names.tailSet(last, false).stream()
                .filter(filter::matchesStream)
                .limit(max + 1L)
                .toList(),
            name -> of(data, archived, cleaner, rights, AppliedPolicy.of(policies, locks, name)),
            name -> Cursor.encode(LIST, name))
        .add(
            "policies",
            Json.array(
                shown, one -> RetentionJson.pattern(AppliedPolicy.of(policies, locks, one))));
  }

  /**
   * Whether a stream's own policy changes anything. Removing a stream's last limit leaves it exempt
   * from the limits of patterns, which matters only once a pattern matches it.
   */
  private static boolean hasEffect(
      Policies<?, RetentionLimits> policies, CorrectionLocks locks, String stream) {
    AppliedPolicy policy = AppliedPolicy.of(policies, locks, stream);
    return policy.hasOwnCorrectionLock()
        || (policy.isSet()
            && (!policy.isExempt()
                || policy.lockFrom() != null
                || policies.ruleIf(stream, stream, null) != null));
  }

  /** Whether a stream can match the pattern, and one pattern of each list. */
  private static boolean maySelect(List<List<StreamPattern>> lists, String pattern) {
    return lists.isEmpty()
        || lists.get(0).stream()
            .flatMap(one -> Patterns.intersection(one.text(), pattern).stream())
            .anyMatch(common -> maySelect(lists.subList(1, lists.size()), common));
  }

  static String requireNameOrPattern(String name) {
    return Patterns.hasWildcard(name)
        ? new StreamPattern(name).text()
        : StreamPattern.requireName(name);
  }

  /** A stream, or the policy of a pattern. */
  public static JsonObjectBuilder one(
      DataServices data, CleanerStatus cleaner, Rights rights, String name) {
    if (Patterns.hasWildcard(requireNameOrPattern(name))) {
      return pattern(data, rights, name);
    }
    rights.requireReadStream(name);
    Policies<?, RetentionLimits> policies = data.retention().policies().around(name);
    CorrectionLocks locks = data.retention().policies().correctionLocks();
    ArchivedCounts archived = data.wholeLog().counts();
    if (!data.streams().exists(name)
        && !archived.streams().contains(name)
        && !hasEffect(policies, locks, name)) {
      throw new UnknownNameException(
          "stream: got %s, of which this node has no entry".formatted(Quoted.of(name)));
    }
    return of(data, archived, cleaner, rights, AppliedPolicy.of(policies, locks, name));
  }

  private static JsonObjectBuilder pattern(DataServices data, Rights rights, String pattern) {
    if (!maySelect(List.of(rights.readStreams()), pattern)) {
      // The pattern overlaps none of the caller's streams, so this call throws.
      rights.requireReadStream(pattern);
    }
    AppliedPolicy policy = data.retention().policies().of(pattern);
    if (!policy.hasOwnLimits() && !policy.hasOwnLock() && !policy.hasOwnCorrectionLock()) {
      throw unknownPattern(pattern);
    }
    return RetentionJson.pattern(policy);
  }

  static UnknownNameException unknownPattern(String pattern) {
    return new UnknownNameException(
        "pattern: got %s, for which this node has no policy".formatted(Quoted.of(pattern)));
  }

  static JsonObjectBuilder of(
      DataServices data,
      ArchivedCounts archived,
      CleanerStatus cleaner,
      Rights rights,
      AppliedPolicy policy) {
    String name = policy.name();
    ArchivedCounts.Total total = archived.total(name, data.streams().all().get(name));
    StreamSummary summary = total.summary();
    JsonObjectBuilder json =
        Json.object()
            .add("name", name)
            .add("entries", summary.entries())
            .add("bytes", summary.bytes());
    if (summary.entries() > 0) {
      json.add("firstWrite", Times.rfc3339(summary.first()))
          .add("lastWrite", Times.rfc3339(summary.last()));
    }
    if (archived.entries(name) > 0) {
      json.add(
          "archived",
          Json.object().add("entries", archived.entries(name)).add("bytes", archived.bytes(name)));
    }
    if (!total.exact()) {
      WarningJson.add(
          json,
          List.of(
              new Warning(
                  "stream-totals-too-high",
                  "the totals of stream %s may count entries twice, because this node has yet to drop many bodies that are in the archive. Ask again later, or ask another node"
                      .formatted(name))));
    }
    List<Hold> holds = cleaner.holds().stream().filter(hold -> hold.stream().equals(name)).toList();
    return json.addAll(RetentionJson.policy(policy))
        .add("heldBy", Json.array(holds, hold -> RetentionJson.hold(hold, rights)));
  }

  /** The right to append is enough, so that a producer can resume without reading its stream. */
  public static JsonObjectBuilder source(StreamService streams, Rights rights, String source) {
    return source(streams, new SourceView(rights, null, null), source);
  }

  public static JsonObjectBuilder source(StreamService streams, SourceView view, String source) {
    EntryAttributes.check("source", source);
    StreamService.SourceProgress progress = view.progress(streams, source);
    JsonObjectBuilder json =
        Json.object()
            .add("source", source)
            .add("highWater", Long.toString(progress.highWater()))
            .add("gaps", Json.array(progress.gaps(), StreamJson::gap))
            .add("highest", Long.toString(progress.highest()))
            .add("more", progress.more());
    String stream = view.stream();
    // A node that never had the bodies gets their numbers from its peers. It cannot tell a new
    // source from one whose numbers have yet to come.
    if (progress.highest() == 0 && stream != null && streams.mayLackNumbers(stream)) {
      WarningJson.add(
          json,
          List.of(
              new Warning(
                  "source-may-be-unknown",
                  "this node has no numbers of the source, but entries of stream %s have expired or are archived. If the source is not new and this node has joined since, ask an older node"
                      .formatted(stream))));
    }
    return json;
  }

  private static JsonObjectBuilder gap(SequenceRange gap) {
    return Json.object()
        .add("from", Long.toString(gap.first()))
        .add("to", Long.toString(gap.last()));
  }
}
