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
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.retention.PolicyRule;
import io.parley.replica.internal.retention.PolicyWrites;
import io.parley.replica.internal.stream.Patterns;
import io.parley.retention.RetentionPreview;
import io.parley.retention.StreamPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes the policies of streams, which say how long entries are kept and archived, and
 * whether they may be erased or corrected. A policy belongs to one stream, or to a <b>pattern</b>
 * such as {@code sales.*}. Storage limits do not apply to these writes, because they make room.
 * Thread-safe.
 */
public final class PolicyService {
  /** The most patterns with a policy. It bounds the cost of an append, which may check them all. */
  public static final int MAX_PATTERNS = 256;

  /** A preview examines no further stream once it has found this many entries that would expire. */
  private static final int MAX_PREVIEWED = 500_000;

  /**
   * What a change would drop.
   *
   * @param streams those that lose entries, by name
   * @param patterns those whose higher limits a new pattern overrides with inherited ones
   * @param readers those of {@link #protect} whose entries get a new or lower hard limit
   */
  public record Loss(
      RetentionPreview total, List<String> streams, List<String> patterns, List<String> readers) {}

  private final Writes writer;
  private final Store store;
  private final WholeLog whole;
  private final LongSupplier time;
  private volatile Supplier<Map<String, List<String>>> readers = Map::of;

  PolicyService(Writes writer, Store store, WholeLog whole, LongSupplier time) {
    this.writer = writer;
    this.store = store;
    this.whole = whole;
    this.time = time;
  }

  /**
   * Sets the stream patterns in which a hard limit is a loss even before it drops anything. Each
   * key says who needs the entries, in a clause such as {@code view "usage" bills them}.
   */
  public void protect(Supplier<Map<String, List<String>>> readers) {
    this.readers = readers;
  }

  /** The streams and patterns whose hard limits apply to some stream of these patterns. */
  public static List<String> hardLimitsOn(Store store, List<String> patterns) {
    Policies<?, RetentionLimits> policies = CellKinds.policies(store, List.of());
    return parts(policies, patterns)
        .flatMap(part -> Stream.ofNullable(policies.rule(part)))
        .filter(rule -> !rule.hardLimit().equals(RetentionLimits.NONE))
        .map(PolicyRule::name)
        .distinct()
        .toList();
  }

  /** The patterns, and what each has in common with a policy. Each part may have another rule. */
  private static Stream<String> parts(Policies<?, ?> policies, List<String> patterns) {
    return Stream.concat(
        patterns.stream(), policies.names().stream().flatMap(name -> common(patterns, name)));
  }

  private static Stream<String> common(List<String> patterns, String name) {
    return patterns.stream().flatMap(one -> Patterns.intersection(one, name).stream());
  }

  /** As they are now. */
  public Policies<RetentionCell, RetentionLimits> all() {
    return CellKinds.policies(store, List.of());
  }

  /** Those that can apply to a valid stream or pattern. */
  public Policies<RetentionCell, RetentionLimits> around(String name) {
    return CellKinds.policies(store::named, name);
  }

  public CorrectionLocks correctionLocks() {
    return CorrectionLocks.read(store::named);
  }

  /** For a valid stream or pattern. */
  public AppliedPolicy of(String name) {
    return AppliedPolicy.of(around(name), correctionLocks(), name);
  }

  /** The same, including staged writes. */
  public static AppliedPolicy of(WriteBatch batch, String name) {
    return AppliedPolicy.of(
        CellKinds.policies(batch::named, name), CorrectionLocks.read(batch::named), name);
  }

  /** The pattern that would lower a stream's limits if it had none of its own. */
  public static Optional<String> stricterPattern(WriteBatch batch, String stream) {
    Policies<?, RetentionLimits> policies = CellKinds.policies(batch::named, stream);
    StreamPolicy present = limitsOnly(stream, policies.rule(stream));
    return Optional.ofNullable(policies.ruleIf(stream, stream, null))
        .filter(rule -> lowers(present, rule.retention(), rule.hardLimit()))
        .map(PolicyRule::name);
  }

  /** The policy for a comparison of limits, with erasure allowed. A null rule gives no limits. */
  private static StreamPolicy limitsOnly(String name, @Nullable PolicyRule<RetentionLimits> rule) {
    return AppliedPolicy.policy(name, rule, true);
  }

  private static boolean lowers(
      StreamPolicy present, RetentionLimits retention, RetentionLimits hardLimit) {
    return !lowered(present.retention(), retention).equals(RetentionLimits.NONE)
        || !lowered(present.hardLimit(), hardLimit).equals(RetentionLimits.NONE);
  }

  /** The streams that match a pattern, among the local and the archived ones. */
  static SortedSet<String> matching(List<String> patterns, WholeLog whole, Set<String> archived) {
    return Stream.concat(whole.local().streams().keySet().stream(), archived.stream())
        .filter(stream -> Patterns.anyCovers(patterns, stream))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Finds the entries that would expire by the limits that a change adds or lowers. May read many
   * headers.
   */
  private Loss preview(
      PolicyChange change,
      Policies<?, RetentionLimits> policies,
      Map<String, List<String>> needed) {
    String name = change.name();
    RetentionPreview total = new RetentionPreview(0, 0, true);
    List<String> losing = new ArrayList<>();
    PolicyRule<RetentionLimits> own = change.own(limitsOnly(name, policies.rule(name)));
    List<String> patterns = outranked(change, own, policies);
    List<String> harmed =
        needed.entrySet().stream()
            .filter(
                reader ->
                    parts(policies, common(reader.getValue(), name).toList())
                        .anyMatch(
                            part ->
                                lowers(
                                    limitsOnly(part, policies.rule(part)),
                                    RetentionLimits.NONE,
                                    limitsOnly(part, policies.ruleIf(part, name, own))
                                        .hardLimit())))
            .map(Map.Entry::getKey)
            .toList();
    for (String stream : matching(List.of(name), whole, whole.counts().streams())) {
      if (total.entries() >= MAX_PREVIEWED) {
        return new Loss(sum(total, new RetentionPreview(0, 0, false)), losing, patterns, harmed);
      }
      RetentionPreview due =
          previewStream(
              limitsOnly(stream, policies.rule(stream)),
              limitsOnly(stream, policies.ruleIf(stream, name, own)));
      if (due.entries() > 0) {
        losing.add(stream);
        total = sum(total, due);
      }
    }
    return new Loss(total, losing, patterns, harmed);
  }

  /**
   * The overlapping patterns that would lose a limit which the change does not name.
   *
   * <p>A new pattern inherits the limits that the change leaves out. Where it overlaps another
   * pattern and wins, those inherited limits replace the other's. If they are lower, entries would
   * expire by a limit that the administrator never typed.
   */
  private static List<String> outranked(
      PolicyChange change,
      @Nullable PolicyRule<RetentionLimits> own,
      Policies<?, RetentionLimits> policies) {
    String name = change.name();
    if (own == null || !Patterns.hasWildcard(name) || policies.own(name) != null) {
      return List.of();
    }
    // Patching an empty policy shows which limits the change itself sets.
    StreamPolicy named = change.patch().apply(limitsOnly(name, null));
    RetentionLimits retention = unnamed(own.retention(), named.retention());
    RetentionLimits hardLimit = unnamed(own.hardLimit(), named.hardLimit());
    return policies.names().stream()
        .filter(Patterns::hasWildcard)
        .flatMap(other -> Patterns.intersection(name, other).stream())
        .filter(common -> own.equals(policies.ruleIf(common, name, own)))
        .flatMap(common -> Stream.ofNullable(policies.rule(common)))
        .filter(rule -> lowers(limitsOnly(name, rule), retention, hardLimit))
        .map(PolicyRule::name)
        .distinct()
        .sorted()
        .toList();
  }

  /** Keeps only the limits that the change has not set itself. A limit of 0 means none. */
  private static RetentionLimits unnamed(RetentionLimits all, RetentionLimits named) {
    return new RetentionLimits(
        named.age() == 0 ? all.age() : 0,
        named.entries() == 0 ? all.entries() : 0,
        named.bytes() == 0 ? all.bytes() : 0);
  }

  private static RetentionPreview sum(RetentionPreview one, RetentionPreview other) {
    return new RetentionPreview(
        one.entries() + other.entries(),
        one.bytes() + other.bytes(),
        one.exact() && other.exact(),
        one.archived() + other.archived());
  }

  /** Counts what one stream would lose by the limits that the next policy adds or lowers. */
  private RetentionPreview previewStream(StreamPolicy present, StreamPolicy next) {
    String stream = present.stream();
    StreamPolicy lowered =
        new StreamPolicy(
            stream,
            lowered(present.retention(), next.retention()),
            lowered(present.hardLimit(), next.hardLimit()),
            true);
    if (lowered.equals(limitsOnly(stream, null))) {
      return new RetentionPreview(0, 0, true);
    }
    long now = time.getAsLong();
    RetentionPreview local =
        RetentionPreview.of(store, whole.local(), writer.state(), stream, lowered, now);
    // The local totals are read before the archive's. In the other order, an entry that is
    // archived between the two reads would be in neither.

    LogIndex.StreamSummary totals = whole.local().streams().get(stream);
    ArchivedCounts archived = whole.counts();
    return local.withArchived(
        archived.total(stream, totals).summary(), archived.of(stream), lowered, now);
  }

  /** Keeps only those of the next limits that are new or stricter. */
  private static RetentionLimits lowered(RetentionLimits present, RetentionLimits next) {
    return new RetentionLimits(
        ifStricter(present.age(), next.age()),
        ifStricter(present.entries(), next.entries()),
        ifStricter(present.bytes(), next.bytes()));
  }

  /** Returns the next limit if it is new or stricter, and otherwise 0, which means no limit. */
  private static long ifStricter(long present, long next) {
    return present == 0 || next < present ? next : 0;
  }

  /**
   * Applies a change, and returns the policy afterwards.
   *
   * @param check gets the present policy on the writer, and may refuse
   */
  public Write<AppliedPolicy> changing(PolicyChange change, Consumer<AppliedPolicy> check) {
    return writing(change, (batch, present) -> check.accept(present));
  }

  /**
   * The same, unless it would cause a {@link Loss}. This call may read many headers.
   *
   * @param refusal is thrown only on the writer, so a repeated idempotency key gets its first
   *     response
   */
  public Write<AppliedPolicy> changingWithoutLoss(
      PolicyChange change,
      Consumer<AppliedPolicy> check,
      Function<Loss, RuntimeException> refusal) {
    if (change.limits() == PolicyChange.Limits.UNCHANGED) {
      return changing(change, check);
    }
    String name = change.name();
    boolean wildcard = Patterns.hasWildcard(name);
    Policies<?, RetentionLimits> seen = wildcard ? all() : around(name);
    Map<String, List<String>> needed = readers.get();
    Loss previewed = preview(change, seen, needed);
    List<PolicyRule<RetentionLimits>> basis = overlapping(seen, name);
    return writing(
        change,
        (batch, present) -> {
          check.accept(present);
          Policies<?, RetentionLimits> now =
              wildcard
                  ? CellKinds.policies(store, batch.changes().put())
                  : CellKinds.policies(batch::named, name);
          // A preview is slow, so the writer repeats it only if an overlapping policy has changed
          // since the first one.

          Loss loss =
              overlapping(now, name).equals(basis) ? previewed : preview(change, now, needed);
          if (!loss.streams().isEmpty()
              || !loss.patterns().isEmpty()
              || !loss.readers().isEmpty()) {
            throw refusal.apply(loss);
          }
        });
  }

  private static List<PolicyRule<RetentionLimits>> overlapping(
      Policies<?, RetentionLimits> policies, String name) {
    return policies.names().stream()
        .filter(other -> Patterns.intersection(name, other).isPresent())
        .flatMap(other -> Stream.ofNullable(policies.own(other)))
        .toList();
  }

  private static Write<AppliedPolicy> writing(
      PolicyChange change, BiConsumer<WriteBatch, AppliedPolicy> check) {
    return RetentionService.writing(
        batch -> {
          AppliedPolicy present = of(batch, change.name());
          check.accept(batch, present);
          batch.together(() -> stage(batch, change, present));
          return of(batch, change.name());
        });
  }

  private static void stage(WriteBatch batch, PolicyChange change, AppliedPolicy present) {
    String name = change.name();
    if (change.correctable() != null) {
      CorrectionLocks.stage(batch, name, !change.correctable());
    }
    StreamPolicy next = change.patch().apply(present.policy());
    boolean erasable = next.erasable();
    if (erasable && !present.policy().erasable()) {
      // A ban on erasure can never be lifted, so this call throws.
      next.write(batch);
    }
    PolicyWrites<RetentionLimits> writes = CellKinds.policyWrites(batch);
    if (!erasable && present.policy().erasable()) {
      writes.lock(name);
    }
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
