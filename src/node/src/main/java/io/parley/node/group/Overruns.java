package io.parley.node.group;

import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.group.Partition;
import io.parley.group.internal.LoadRecord;
import io.parley.replica.CellKinds;
import io.parley.replica.EntryFilter;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ExpiryCell;
import io.parley.replica.LogStart;
import io.parley.replica.RetentionCell;
import io.parley.replica.RetentionLimits;
import io.parley.replica.Store;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the partitions of a consumer group that have missed entries. Thread-safe.
 *
 * <p>Retention normally waits for all groups. It <b>overruns</b> a cursor in two cases: a stream's
 * hard limit forces entries out, or entries expire while a savepoint is being loaded. The second
 * case may also take a parked entry; see {@link LoadRecord}.
 */
public final class Overruns {
  private final Store store;

  public Overruns(Store store) {
    this.store = store;
  }

  /** The overrun partitions of each group, in the same order. */
  public List<Set<Integer>> of(List<Group> groups) {
    List<ExpiryCell> forced = groups.isEmpty() ? List.of() : forced();
    return groups.stream().map(group -> of(group, forced)).toList();
  }

  private Set<Integer> of(Group group, List<ExpiryCell> forced) {
    return Stream.concat(
            group.partitions().stream()
                .filter(partition -> missed(forced, group, partition.latest().cursor())),
            LoadRecord.of(store, group.cell()).stream().flatMap(load -> sinceLoad(group, load)))
        .map(Partition::number)
        .collect(Collectors.toSet());
  }

  /**
   * Finds the partitions that have been overrun since a savepoint was loaded.
   *
   * <p>The cursors are read again after the expiries. Suppose that the caller saw a cursor at 10,
   * the member has since reached 20, and retention has then rightly expired up to 15. Against the
   * caller's cursor, that expiry would look like a loss.
   */
  private Stream<Partition> sinceLoad(Group group, LoadRecord load) {
    List<ExpiryCell> expiries = store.all(ExpiryCell.KIND);
    return Group.find(store::named, group.name(), group.now()).stream()
        .filter(present -> present.epoch().equals(group.epoch()))
        .flatMap(present -> present.partitions().stream())
        .filter(
            one ->
                isOvertaken(load, one.latest().cursor(), expiries)
                    || load.isMarked(one.number())
                    || one.parked().stream()
                        .anyMatch(parked -> load.hasLost(parked.ref(), expiries, this::streamOf)));
  }

  private Optional<String> streamOf(EntryRef ref) {
    return summary(ref).map(entry -> entry.header().stream());
  }

  private Optional<EntrySummary> summary(EntryRef ref) {
    return store.summaries(ref.origin(), null, ref.version() - 1, ref.version(), 1).stream()
        .findFirst();
  }

  /** Whether an expiry that the group's load has not checked is ahead of one of these cursors. */
  boolean anySinceLoad(Group group, Collection<VersionVector> cursors) {
    LoadRecord load = LoadRecord.of(store, group.cell()).orElse(null);
    if (load == null || cursors.stream().noneMatch(load::isCatchingUp)) {
      return false;
    }
    List<ExpiryCell> expiries = store.all(ExpiryCell.KIND);
    return cursors.stream().distinct().anyMatch(cursor -> isOvertaken(load, cursor, expiries));
  }

  private static boolean isOvertaken(
      LoadRecord load, VersionVector cursor, List<ExpiryCell> expiries) {
    return expiries.stream().anyMatch(expiry -> load.isOvertaken(cursor, expiry));
  }

  /** Whether one of these cursors of the group is behind an expiry by a hard limit. */
  boolean any(Group group, List<VersionVector> cursors) {
    List<ExpiryCell> forced = cursors.isEmpty() ? List.of() : forced();
    return cursors.stream().anyMatch(cursor -> missed(forced, group, cursor));
  }

  /**
   * The expiries that a hard limit may have forced. No other expiry takes an entry that a group
   * needs. They include those before the last change of a policy, which may have lifted the limit.
   */
  private List<ExpiryCell> forced() {
    Policies<RetentionCell, RetentionLimits> policies = CellKinds.policies(store, List.of());
    long changed = policies.lastChange();
    return store.all(ExpiryCell.KIND).stream()
        .filter(
            expiry -> expiry.timestamp() < changed || hasHardLimit(policies.rule(expiry.name())))
        .toList();
  }

  private static boolean hasHardLimit(@Nullable PolicyRule<RetentionLimits> rule) {
    return rule != null && !rule.hardLimit().equals(RetentionLimits.NONE);
  }

  /**
   * Whether an expiry has taken entries beyond a cursor. It counts only if it came after the group
   * began, is of one of the group's streams, and reaches the group's start time.
   */
  private boolean missed(List<ExpiryCell> expiries, Group group, VersionVector cursor) {
    EntryFilter filter = group.definition().filter();
    return expiries.stream()
        .anyMatch(
            expiry ->
                !expiry.upTo().isCoveredBy(cursor)
                    && expiry.timestamp() > group.cell().began()
                    && filter.matchesStream(expiry.name())
                    && (filter.from() == 0 || timestamp(expiry.upTo()) >= filter.from()));
  }

  /** An entry's timestamp, or that of the cut which removed it. */
  private long timestamp(EntryRef ref) {
    return summary(ref)
        .map(entry -> entry.stamp().timestamp())
        .or(() -> store.start(ref.origin()).map(LogStart::timestamp))
        .orElse(0L);
  }
}
