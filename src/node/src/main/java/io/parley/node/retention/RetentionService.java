package io.parley.node.retention;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.entry.ErasureReach;
import io.parley.node.erasure.ErasedErrors;
import io.parley.node.retention.ErasureTargets.Target;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.retention.Policies;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
import io.parley.retention.Erasures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Erases entries and keys, and gives access to the streams' {@linkplain PolicyService policies}.
 * Storage limits do not apply to these writes, because they make room. Thread-safe.
 *
 * <p>An erasure has two phases. The request finds its {@linkplain ErasureTargets targets} and
 * erases them in one commit. Other nodes may have further copies and versions, so {@link
 * #eraseLateCopies} searches again in the background until all nodes have the erasure.
 */
public final class RetentionService {
  /** The bytes that one of these writes counts for in the writer's queue. */
  private static final int QUEUE_BYTES = 2000;

  /** The entries of a key that are listed before its erasure. */
  private static final int MAX_LISTED = 100_000;

  private static final String STATEMENTS = StatementStreams.of("**");

  private final Store store;
  private final WholeLog whole;
  private final LongSupplier clock;
  private final PolicyService policies;
  private final ErasedErrors errors;
  private final StoredHeaders headers;
  private final ExpiredRows rows;
  private final ErasureTargets targets;
  private final LateErasures late;

  private final DroppedBodies dropped = new DroppedBodies();
  private volatile BooleanSupplier leftToServers = () -> false;

  /**
   * See {@link #describeWith}. The helpers get a lambda that reads this field, as it is set later.
   */
  private volatile Function<Entry, Consumer<WriteBatch>> describer = entry -> batch -> {};

  /** {@code time} gives the node's time in microseconds. */
  public RetentionService(Writes writer, Store store, WholeLog whole, LongSupplier time) {

    this.store = store;
    this.whole = whole;
    this.clock = time;
    this.policies = new PolicyService(writer, store, whole, time);
    this.errors = new ErasedErrors(store, whole);
    this.headers = new StoredHeaders(store);
    EqualCopies copies = new EqualCopies(writer, store, whole);
    this.rows = new ExpiredRows(writer, whole, entry -> describer.apply(entry));
    this.targets =
        new ErasureTargets(writer, store, whole, headers, copies, entry -> describer.apply(entry));
    this.late = new LateErasures(writer, store, whole, copies, rows, targets, errors);
  }

  public ErasureTargets targets() {
    return targets;
  }

  public ExpiredRows expiredRows() {
    return rows;
  }

  public DroppedBodies dropped() {
    return dropped;
  }

  /**
   * Sets the function that reads each entry before its erasure, and returns writes to add to the
   * erasure's commit. The code for site links uses it to describe the entry while it has a body.
   */
  public void describeWith(Function<Entry, Consumer<WriteBatch>> reader) {
    describer = reader;
  }

  public PolicyService policies() {
    return policies;
  }

  /** Erases the bodies of an entry and its equal copies. See {@link ErasureTargets#target}. */
  public Write<Erasures.Result> erasing(
      Origin origin,
      long sequence,
      String reason,
      @Nullable String by,
      Function<ReplicaState, RuntimeException> absent) {
    return erasing(targets.target(origin, sequence, absent), reason, by);
  }

  /**
   * Erases an entry for the cluster at the other end of a site link. It does not search for equal
   * copies, because the caller does. See {@link ErasureTargets#withoutCopies}.
   */
  public Write<Erasures.Result> erasingAlone(
      Origin origin,
      long sequence,
      ErasureReach reach,
      String reason,
      @Nullable String by,
      Function<ReplicaState, RuntimeException> absent) {
    Target target = targets.withoutCopies(origin, sequence, reach, absent);
    return writing(
        batch -> {
          List<Found> all = target.all();
          Erasures.Result result = eraseOne(batch, all.get(0), reason, by);
          // Suppose that headquarters erases a sale while the shop uploads a correction of it.
          // The shop erases that correction here, in the name of headquarters, which has yet to
          // erase its own copy. ErasureSender.isKnownTo would take this erasure for a mere echo,
          // unless it is backdated, as those of the background search are. So it is backdated by
          // one microsecond.
          long time = batch.nextTimestamp() - 1;
          for (Found version : all.subList(1, all.size())) {
            EqualCopies.eraseLate(batch, version.header(), version.notes(), reason, by, time);
          }
          errors.removeErased(batch);
          return result;
        });
  }

  /** Erases a target that the caller has found with {@link #targets}, as to assess it first. */
  public Write<Erasures.Result> erasing(Target target, String reason, @Nullable String by) {
    return writing(
        batch -> {
          Erasures.Result result = eraseTarget(batch, target, reason, by);
          errors.removeErased(batch);
          return result;
        });
  }

  /**
   * Erases an entry with its copies and versions. They are all in one stream, so a ban on erasure
   * refuses the first, before anything is staged.
   */
  private Erasures.Result eraseTarget(
      WriteBatch batch, Target target, String reason, @Nullable String by) {
    List<Found> all = target.all();
    Erasures.Result result = eraseOne(batch, all.get(0), reason, by);
    for (Found copy : all.subList(1, all.size())) {
      result = plus(result, eraseOne(batch, copy, reason, by));
    }
    return result;
  }

  /** Erases one entry. Its {@link Found#notes} are staged only if the erasure is new. */
  private Erasures.Result eraseOne(
      WriteBatch batch, Found found, String reason, @Nullable String by) {
    Entry entry = headers.current(found.header());
    long before = batch.version(batch.current());
    Erasures.Result result =
        found.isKeylessLine() && CellKinds.locks(batch, entry.stream()).lock(entry.stream()) == null
            ? eraseLine(batch, entry, reason, by)
            : Erasures.entry(batch, entry, reason, by);
    // An unchanged version means that nothing was written, because the entry was erased before.
    if (batch.version(batch.current()) == before) {
      return result;
    }
    found.notes().accept(batch);
    // Dropping a local body does not reach the archive. So an archived entry is reported as
    // erased, with more left for the background to do.
    return isInArchive(batch, entry)
        ? new Erasures.Result(result.absence(), 1, true, result.skippedStreams())
        : result;
  }

  /**
   * Erases a statement's line that has no key in its header. {@link Erasures#entry} would refuse
   * it, because it looks like the entries that a statement must keep.
   */
  private static Erasures.Result eraseLine(
      WriteBatch batch, Entry line, String reason, @Nullable String by) {

    EntryRef ref = EntryRef.of(line);
    Optional<ErasureCell> earlier =
        batch.named(ErasureCell.KIND, ref.toString()).stream()
            .filter(one -> one.covers(line))
            .findFirst();
    ErasureCell erasure =
        earlier.orElseGet(
            () ->
                batch.write(
                    stamp ->
                        new ErasureCell(stamp, reason, by, line.digest(), null, List.of(), ref)));
    return new Erasures.Result(erasure.absence(), earlier.isEmpty() ? 1 : 0, false, List.of());
  }

  private static Erasures.Result plus(Erasures.Result first, Erasures.Result next) {
    return new Erasures.Result(
        first.absence(),
        first.entries() + next.entries(),
        first.more() || next.more(),
        first.skippedStreams());
  }

  /**
   * Erases the equal copies that have arrived since an entry's erasure, and those that had expired
   * before it, and likewise the other versions of its events. It may read the archive and the
   * tables, and waits for its commit.
   *
   * @param stable the writes that were stable before this call
   * @return whether no such copy is left, nor can come
   */
  public boolean eraseLateCopies(ErasureCell erasure, VersionVector stable) {
    return leftToServers.getAsBoolean() || late.erase(erasure, stable);
  }

  /**
   * Skips {@link #eraseLateCopies} while a condition holds. A node that lacks the sites and sinks
   * of its servers must leave that search to them, and each of them holds the erasure up until
   * then.
   */
  public void leaveSearchesWhile(BooleanSupplier condition) {
    leftToServers = condition;
  }

  private static boolean isInArchive(WriteBatch batch, Entry entry) {
    return entry.isArchived()
        || batch.named(ArchiveCell.KIND, entry.stream()).stream()
            .anyMatch(
                cell -> cell.upTo().origin().equals(entry.origin()) && cell.covers(entry.stamp()));
  }

  /**
   * Erases a key, and the earlier versions of the events that were moved to it. This call searches
   * for those, and may read the archive. See {@link Erasures#key}.
   *
   * @param stream null for all streams that allow erasure, except those of statements
   */
  public Write<Erasures.Result> erasingKey(
      String key, @Nullable String stream, String reason, @Nullable String by) {
    Policies<?, ?> locks = policies.all();
    List<Entry> erased =
        stored(key).stream()
            .filter(
                one ->
                    stream == null ? locks.lock(one.stream()) == null : stream.equals(one.stream()))
            .toList();
    return erasingKey(key, stream, targets.earlierVersions(key, erased), List.of(), reason, by);
  }

  /**
   * Erases a key in one commit with other entries, for a caller that has searched for them itself.
   *
   * @param moved the result of {@link ErasureTargets#earlierVersions}
   * @param further other entries to erase, such as those that mention the key
   */
  public Write<Erasures.Result> erasingKey(
      String key,
      @Nullable String stream,
      ErasureTargets.Moved moved,
      List<Target> further,
      String reason,
      @Nullable String by) {
    Write<Erasures.Result> ofKey = erasingOnlyKey(key, stream, reason, by);
    return further.isEmpty() && moved.now().isEmpty() && moved.deferred().isEmpty()
        ? ofKey
        : writing(
            batch -> {
              List<Erasures.Result> results = new ArrayList<>();
              // The key goes last, because its entries may use up what one commit can drop.
              batch.together(
                  () -> {
                    moved.deferred().forEach(replacement -> KeyMoves.stage(batch, replacement));
                    Stream.concat(moved.now().stream(), further.stream())
                        .forEach(target -> results.add(eraseTarget(batch, target, reason, by)));
                    results.add(0, ofKey.operation().stage(batch));
                  });
              return results.stream().reduce(RetentionService::plus).orElseThrow();
            });
  }

  /** Erases the entries that have the key, without the versions that have other keys. */
  private Write<Erasures.Result> erasingOnlyKey(
      String key, @Nullable String stream, String reason, @Nullable String by) {
    Set<String> archived = whole.counts().streams();
    return writing(
        batch -> {
          // Statements are accounting records, so they are spared unless the caller names their
          // stream.
          Set<String> statements =
              sparesStatementsByPattern()
                  ? Set.of(STATEMENTS)
                  : PolicyService.matching(List.of(STATEMENTS), whole, archived);
          Erasures.Result local = Erasures.key(batch, store, key, stream, reason, by, statements);
          errors.removeErased(batch);
          List<String> locks = local.skippedStreams();
          // The commit does not reach the archive. Any archived stream that the erasure covers may
          // have the key, so the result then says that more is left for the background.
          boolean archiveHasMore =
              stream == null
                  ? !archived.stream().allMatch(one -> Patterns.anyCovers(locks, one))
                  : archived.contains(stream);
          // Report each locked pattern together with its present streams. The pattern for
          // statements is left out, so that it is not reported by a cluster that has none.
          SortedSet<String> skipped = new TreeSet<>(locks);
          skipped.remove(STATEMENTS);
          List<String> patterns = locks.stream().filter(Patterns::hasWildcard).toList();
          if (!patterns.isEmpty()) {
            skipped.addAll(PolicyService.matching(patterns, whole, archived));
          }
          return new Erasures.Result(
              local.absence(),
              local.entries(),
              local.more() || archiveHasMore,
              List.copyOf(skipped));
        });
  }

  /**
   * Whether a key's erasure spares statements by a pattern, instead of listing their present
   * streams. A list would miss a view's first statement that a node has made while it was cut off.
   * The list is used only if there is no definition, and so no view.
   */
  private boolean sparesStatementsByPattern() {
    return !store.all(CellKinds.definitions().kind()).isEmpty();
  }

  /** The headers of the first entries that have a key and a body in the database. */
  public List<Entry> stored(String key) {
    return store.erasable(targets.probe(key), MAX_LISTED).stream()
        .map(EntrySummary::entry)
        .toList();
  }

  /** Returns a result with no entries, for a dry run. */
  public Erasures.Result nothingErased(String reason) {
    return new Erasures.Result(
        new Absence(Absence.Cause.ERASED, clock.getAsLong(), reason), 0, false, List.of());
  }

  /** All records of erasures, in no order. */
  public List<ErasureCell> erasures() {
    return store.all(ErasureCell.KIND);
  }

  static <T> Write<T> writing(Operation<T> operation) {
    return new Write<>(operation, QUEUE_BYTES);
  }
}
