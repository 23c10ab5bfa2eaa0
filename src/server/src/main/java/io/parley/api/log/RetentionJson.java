package io.parley.api.log;

import io.parley.access.Rights;
import io.parley.api.http.Cursor;
import io.parley.api.http.Paging;
import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.api.text.WarningJson;
import io.parley.node.DataServices;
import io.parley.node.erasure.ErasureStatus;
import io.parley.node.retention.AppliedPolicy;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.RetentionLimits;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.CleanerStatus;
import io.parley.retention.Erasures;
import io.parley.retention.Hold;
import io.parley.retention.StreamPolicy;
import jakarta.json.JsonObjectBuilder;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The JSON of retention policies, erasures and <b>holds</b>, which keep entries from expiring. It
 * leaves out what the caller may not see.
 */
@NullMarked
public final class RetentionJson {
  private static final char ERASURES = 'x';
  private static final long DAY_MICROS = TimeUnit.DAYS.toMicros(1);

  private RetentionJson() {}

  static JsonObjectBuilder pattern(AppliedPolicy applied) {
    return Json.object().add("pattern", applied.name()).addAll(policy(applied));
  }

  static JsonObjectBuilder policy(AppliedPolicy applied) {
    StreamPolicy policy = applied.policy();
    JsonObjectBuilder json = Json.object();
    limits(policy.retention()).ifPresent(limits -> json.add("retention", limits));
    limits(policy.hardLimit()).ifPresent(limits -> json.add("hardLimit", limits));
    limits(policy.archive()).ifPresent(limits -> json.add("archive", limits));
    json.add("erasable", policy.erasable());
    if (applied.correctionLock() != null) {
      json.add("correctable", false);
    }
    Optional.ofNullable(applied.inheritedFrom()).ifPresent(from -> json.add("policyFrom", from));
    if (!applied.hasOwnLock()) {
      Optional.ofNullable(applied.lockFrom()).ifPresent(from -> json.add("lockedBy", from));
    }
    if (applied.conflict()) {
      json.add("policyConflict", true);
    }
    return applied.isExempt() ? json.add("inherit", false) : json;
  }

  private static Optional<JsonObjectBuilder> limits(RetentionLimits limits) {
    JsonObjectBuilder json = Json.object();
    long age = limits.age();
    if (age > 0) {
      json.add("age", age % DAY_MICROS == 0 ? "P" + age / DAY_MICROS + "D" : Times.duration(age));
    }
    if (limits.entries() > 0) {
      json.add("entries", limits.entries());
    }
    if (limits.bytes() > 0) {
      json.add("bytes", limits.bytes());
    }
    return limits.equals(RetentionLimits.NONE) ? Optional.empty() : Optional.of(json);
  }

  /** The holds on the streams that the caller may read, the oldest first. */
  public static List<Hold> holds(CleanerStatus cleaner, Rights rights) {
    return cleaner.holds().stream()
        .filter(hold -> rights.mayReadStream(hold.stream()))
        .sorted(Comparator.comparingLong(Hold::since))
        .toList();
  }

  /**
   * The name of the peer, group or other thing that has the hold; empty if the caller's rights hide
   * it.
   */
  public static Optional<String> holder(Hold hold, Rights rights) {
    boolean visible =
        switch (hold.kind()) {
          case PEER -> true;
          case STATEMENT -> rights.mayReadStream(hold.stream());
          case SITE -> !rights.isRestricted();
          case GROUP, STATE, PARKED -> rights.mayReadName(hold.name());
          case STREAM, IDENTITY -> rights.mayReadStream(hold.name());
        };
    return visible ? Optional.of(hold.name()) : Optional.empty();
  }

  static JsonObjectBuilder hold(Hold hold, Rights rights) {
    JsonObjectBuilder json = Json.object().add("kind", Json.label(hold.kind()));
    holder(hold, rights).ifPresent(name -> json.add("name", name));
    return json.add("since", Times.rfc3339(hold.since()));
  }

  public static JsonObjectBuilder status(
      ReplicaState state, CleanerStatus cleaner, boolean wipePending, Rights rights) {
    List<OriginState> logs =
        state.origins().values().stream().filter(origin -> origin.log().size() > 0).toList();
    return Json.object()
        .add(
            "heldBy",
            Json.array(
                holds(cleaner, rights),
                hold -> Json.object().add("stream", hold.stream()).addAll(hold(hold, rights))))
        .add(
            "logs",
            Json.array(
                logs,
                log ->
                    Json.object()
                        .add("origin", log.origin().toString())
                        .add("firstSequence", log.pruning().firstSequence())))
        .add("pendingErasures", cleaner.pendingErasures())
        .add("missingBodies", cleaner.missingBodies())
        .add("reconciling", cleaner.reconciling())
        .add("wipePending", wipePending);
  }

  /** Whether the erasures are finished, who holds them up, and what they could not search. */
  public static JsonObjectBuilder progress(ErasureStatus status) {
    JsonObjectBuilder json =
        Json.object().add("finished", status.finished()).add("unfinished", status.unfinished());
    if (status.unfinished() > 0) {
      json.add("since", Times.rfc3339(status.since()));
    }
    if (!status.incomplete().isEmpty()) {
      json.add(
          "incomplete",
          Json.array(
              status.incomplete(),
              one ->
                  WarningJson.add(
                      Json.object().add("time", Times.rfc3339(one.time())), one.warning())));
    }
    return json.add("overdue", status.overdue())
        .add(
            "heldBy",
            Json.array(
                status.heldBy(),
                hold ->
                    Json.object()
                        .add("node", hold.node())
                        .add("kind", hold.kind())
                        .add("detail", hold.detail())));
  }

  public static JsonObjectBuilder result(Erasures.Result result) {
    return EntryJson.absence(result.absence())
        .add("entries", result.entries())
        .add("more", result.more())
        .addAll(skipped(result.skippedStreams()));
  }

  private static JsonObjectBuilder skipped(List<String> names) {
    List<String> patterns = names.stream().filter(Patterns::hasWildcard).toList();
    List<String> streams = names.stream().filter(name -> !Patterns.hasWildcard(name)).toList();
    JsonObjectBuilder json = Json.object().add("skippedStreams", Json.strings(streams));
    return patterns.isEmpty() ? json : json.add("skippedPatterns", Json.strings(patterns));
  }

  /** A page of the records, the newest first. */
  public static JsonObjectBuilder erasures(
      DataServices data, @Nullable String limit, @Nullable String after) {
    int max = Paging.limit(limit);
    NavigableMap<String, ErasureCell> all = new TreeMap<>(Comparator.reverseOrder());
    data.retention().erasures().forEach(cell -> all.put(position(cell), cell));
    Map<String, ErasureCell> rest =
        after == null ? all : all.tailMap(Cursor.decode(ERASURES, after), false);
    return Paging.first(
        max,
        List.copyOf(rest.values()),
        cell -> erasure(data, cell),
        cell -> Cursor.encode(ERASURES, position(cell)));
  }

  /** The sort key of an erasure. The timestamp has a fixed width, so the texts sort by time. */
  private static String position(ErasureCell cell) {
    return HexFormat.of().toHexDigits(cell.timestamp()) + cell.origin();
  }

  private static JsonObjectBuilder erasure(DataServices data, ErasureCell cell) {
    JsonObjectBuilder json = EntryJson.absence(cell.absence()).add("node", cell.origin().node());
    Optional.ofNullable(cell.by()).ifPresent(by -> json.add("by", by));
    Optional.ofNullable(cell.stream()).ifPresent(stream -> json.add("stream", stream));
    if (cell.narrowed()) {
      json.addAll(skipped(cell.except()));
    }
    Provenance.Scope scope = cell.scope();
    if (scope != null) {
      json.add("site", scope.site());
      if (scope.ofEntry()) {
        return json;
      }
    }
    EntryRef ref = cell.entry();
    if (ref == null) {
      return json.add("keyHash", cell.target().hex());
    }
    // The sequence and stream are added only if this node still has the entry's header. Once
    // retention has cut that, only the reference names the entry.
    json.add("ref", ref.toString()).add("origin", ref.origin().toString());
    data.groups()
        .entry(ref)
        .filter(cell::coversHeader)
        .ifPresent(entry -> json.add("sequence", entry.sequence()).add("stream", entry.stream()));
    return json;
  }
}
