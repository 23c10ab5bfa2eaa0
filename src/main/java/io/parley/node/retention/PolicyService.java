package io.parley.node.retention;

import io.parley.node.error.LimitReachedException;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.CellKinds;
import io.parley.replica.LogIndex;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.Policies;
import io.parley.replica.internal.PolicyRule;
import io.parley.replica.internal.PolicyWrites;
import io.parley.retention.RetentionPreview;
import io.parley.retention.StreamPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The policies of streams and patterns. Storage limits do not apply to these writes, because they
 * make room. Thread-safe.
 */
public final class PolicyService {
  /** An append to a stream without limits of its own may be compared with each pattern. */
  public static final int MAX_PATTERNS = 256;

  /** A preview stops at the stream with which this many entries are due. */
  private static final int MAX_PREVIEWED = 500_000;

  /**
   * What a change would drop.
   *
   * @param streams those that lose entries, by name
   */
  public record Loss(RetentionPreview total, List<String> streams) {}

  private final Writes writer;
  private final Store store;
  private final WholeLog whole;
  private final LongSupplier time;

  PolicyService(Writes writer, Store store, WholeLog whole, LongSupplier time) {
    this.writer = writer;
    this.store = store;
    this.whole = whole;
    this.time = time;
  }

  /** As they are now. */
  public Policies<RetentionCell, RetentionLimits> all() {
    return CellKinds.policies(store, List.of());
  }

  /** For a valid stream or pattern. */
  public AppliedPolicy of(String name) {
    return AppliedPolicy.of(CellKinds.policies(store::named, name), name);
  }

  /** The same, including staged writes. */
  public static AppliedPolicy of(WriteBatch batch, String name) {
    return AppliedPolicy.of(CellKinds.policies(batch::named, name), name);
  }

  /** The streams that match a pattern, among the local and the archived ones. */
  static SortedSet<String> matching(List<String> patterns, WholeLog whole, Set<String> archived) {
    return Stream.concat(whole.local().streams().keySet().stream(), archived.stream())
        .filter(stream -> Patterns.anyCovers(patterns, stream))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** What is beyond the limits that a change adds or lowers. May read many headers. */
  public Loss preview(PolicyChange change) {
    String name = change.name();
    RetentionPreview total = new RetentionPreview(0, 0, true);
    List<String> losing = new ArrayList<>();
    if (change.limits() == PolicyChange.Limits.UNCHANGED) {
      return new Loss(total, losing);
    }
    Policies<RetentionCell, RetentionLimits> policies = all();
    PolicyRule<RetentionLimits> own =
        change.own(AppliedPolicy.policy(name, policies.rule(name), true));
    for (String stream : matching(List.of(name), whole, whole.counts().streams())) {
      if (total.entries() >= MAX_PREVIEWED) {
        return new Loss(sum(total, new RetentionPreview(0, 0, false)), losing);
      }
      RetentionPreview due =
          preview(
              AppliedPolicy.policy(stream, policies.rule(stream), true),
              AppliedPolicy.policy(stream, policies.ruleIf(stream, name, own), true));
      if (due.entries() > 0) {
        losing.add(stream);
        total = sum(total, due);
      }
    }
    return new Loss(total, losing);
  }

  private static RetentionPreview sum(RetentionPreview one, RetentionPreview other) {
    return new RetentionPreview(
        one.entries() + other.entries(),
        one.bytes() + other.bytes(),
        one.exact() && other.exact(),
        one.archived() + other.archived());
  }

  private RetentionPreview preview(StreamPolicy present, StreamPolicy next) {
    String stream = present.stream();
    StreamPolicy lowered =
        new StreamPolicy(
            stream,
            lowered(present.retention(), next.retention()),
            lowered(present.hardLimit(), next.hardLimit()),
            true);
    if (lowered.equals(AppliedPolicy.policy(stream, null, true))) {
      return new RetentionPreview(0, 0, true);
    }
    long now = time.getAsLong();
    RetentionPreview local =
        RetentionPreview.of(store, whole.local(), writer.state(), stream, lowered, now);
    // In this order, entries that move meanwhile are not missed.
    LogIndex.StreamSummary totals = whole.local().streams().get(stream);
    ArchivedCounts archived = whole.counts();
    return local.withArchived(archived.total(stream, totals), archived.of(stream), lowered, now);
  }

  private static RetentionLimits lowered(RetentionLimits present, RetentionLimits next) {
    return new RetentionLimits(
        lowered(present.age(), next.age()),
        lowered(present.entries(), next.entries()),
        lowered(present.bytes(), next.bytes()));
  }

  private static long lowered(long present, long next) {
    return present == 0 || next < present ? next : 0;
  }

  /**
   * Applies a change, and returns the policy afterwards.
   *
   * @param check gets the present policy on the writer, and may refuse
   */
  public Write<AppliedPolicy> changing(PolicyChange change, Consumer<AppliedPolicy> check) {
    return RetentionService.writing(
        batch -> {
          AppliedPolicy present = of(batch, change.name());
          check.accept(present);
          batch.together(() -> stage(batch, change, present));
          return of(batch, change.name());
        });
  }

  private static void stage(WriteBatch batch, PolicyChange change, AppliedPolicy present) {
    String name = change.name();
    StreamPolicy next = change.patch().apply(present.policy());
    // This is the lock alone. It refuses to lift one.
    new StreamPolicy(
            name,
            present.policy().retention(),
            present.policy().hardLimit(),
            next.erasable(),
            present.policy().archive())
        .write(batch);
    PolicyWrites<RetentionLimits> writes = CellKinds.policyWrites(batch);
    PolicyRule<RetentionLimits> own = change.own(present.policy());
    if (own == null) {
      writes.delete(name);
    } else if (change.limits() != PolicyChange.Limits.UNCHANGED) {
      writes.put(own, change.limits() == PolicyChange.Limits.PINNED);
    }
    if (Patterns.hasWildcard(name) && !present.hasOwnLimits() && !present.hasOwnLock()) {
      requireRoom(CellKinds.policies(batch::named, name), name);
    }
  }

  private static void requireRoom(Policies<?, ?> staged, String pattern) {
    SortedSet<String> patterns = staged.names();
    if (patterns.contains(pattern) && patterns.size() > MAX_PATTERNS) {
      throw new LimitReachedException(
          "The cluster has policies for %d patterns, which is the limit. Delete one first"
              .formatted(MAX_PATTERNS));
    }
  }
}
