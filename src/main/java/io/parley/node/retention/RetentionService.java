package io.parley.node.retention;

import io.parley.crdt.Origin;
import io.parley.node.erasure.ErasedErrors;
import io.parley.node.error.ReplicationException;
import io.parley.node.state.WholeLog;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.replica.Absence;
import io.parley.replica.ArchiveCell;
import io.parley.replica.Entry;
import io.parley.replica.EntrySummary;
import io.parley.replica.ErasureCell;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.UnknownKindException;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.StatementStreams;
import io.parley.retention.Erasures;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Erasures, and the way to the streams' policies. Storage limits do not apply to these writes,
 * because they make room. Thread-safe.
 */
public final class RetentionService {
  private static final int WEIGHT = 2000;

  private final Writes writer;
  private final Store store;
  private final WholeLog whole;
  private final PolicyService policies;
  private final ErasedErrors errors;
  private final DroppedBodies dropped = new DroppedBodies();
  private volatile Function<Entry, Consumer<WriteBatch>> describer = entry -> batch -> {};

  /** {@code time} gives the node's time in microseconds. */
  public RetentionService(Writes writer, Store store, WholeLog whole, LongSupplier time) {
    this.writer = writer;
    this.store = store;
    this.whole = whole;
    this.policies = new PolicyService(writer, store, whole, time);
    this.errors = new ErasedErrors(store, whole);
  }

  public DroppedBodies dropped() {
    return dropped;
  }

  /** Sets what reads an entry before its erasure, and gives a further write for that commit. */
  public void describeWith(Function<Entry, Consumer<WriteBatch>> reader) {
    describer = reader;
  }

  public PolicyService policies() {
    return policies;
  }

  /**
   * Erases one entry's body. This call reads the archive if the header is only there.
   *
   * @param absent the refusal if the log does not have the entry
   */
  public Write<Erasures.Result> erasing(
      Origin origin,
      long sequence,
      String reason,
      @Nullable String by,
      Function<ReplicaState, RuntimeException> absent) {
    Optional<Entry> known =
        header(writer.state().of(origin), sequence).or(() -> whole.cutHeader(origin, sequence));
    Optional<Consumer<WriteBatch>> description = known.map(describer);
    return writing(
        batch -> {
          ReplicaState state = writer.state();
          OriginState log = state.of(origin);
          Entry entry =
              (sequence < log.pruning().firstSequence() ? known : header(log, sequence))
                  .orElseThrow(() -> absent.apply(state));
          long before = batch.version(batch.current());
          Erasures.Result result = Erasures.entry(batch, entry, reason, by);
          boolean wrote = batch.version(batch.current()) > before;
          if (wrote) {
            description.orElseGet(() -> describer.apply(entry)).accept(batch);
          }
          errors.removeErased(batch);
          return wrote && isInArchive(batch, entry)
              ? new Erasures.Result(result.absence(), 1, true, result.skippedStreams())
              : result;
        });
  }

  private static boolean isInArchive(WriteBatch batch, Entry entry) {
    return entry.isArchived()
        || batch.named(ArchiveCell.KIND, entry.stream()).stream()
            .anyMatch(
                cell -> cell.upTo().origin().equals(entry.origin()) && cell.covers(entry.stamp()));
  }

  /** Bisects the versions, which grow at least as fast as the sequences. */
  private Optional<Entry> header(OriginState log, long sequence) {
    long low = Math.max(sequence, log.pruning().cutVersion()) + 1;
    long high = log.version() - (log.log().size() - 1 - sequence);
    while (sequence < log.log().size() && low <= high) {
      long middle = (low + high) >>> 1;
      List<EntrySummary> next = store.summaries(log.origin(), null, middle - 1, high, 1);
      long distance = next.isEmpty() ? -1 : sequence - next.get(0).header().sequence();
      if (distance == 0) {
        return Optional.of(next.get(0).entry());
      } else if (distance < 0) {
        high = middle + distance;
      } else {
        low = next.get(0).version() + distance;
      }
    }
    return Optional.empty();
  }

  /** See {@link Erasures#key}. */
  public Write<Erasures.Result> erasingKey(
      String key, @Nullable String stream, String reason, @Nullable String by) {
    Set<String> archived = whole.counts().streams();
    return writing(
        batch -> {
          // A statement is a record of the books, which an administrator must name to erase it.
          Set<String> statements =
              PolicyService.matching(List.of(StatementStreams.of("**")), whole, archived);
          Erasures.Result local = Erasures.key(batch, store, key, stream, reason, by, statements);
          errors.removeErased(batch);
          List<String> locks = local.skippedStreams();
          boolean follows =
              stream == null
                  ? !archived.stream().allMatch(one -> Patterns.anyCovers(locks, one))
                  : archived.contains(stream);
          SortedSet<String> skipped = new TreeSet<>(locks);
          List<String> patterns = locks.stream().filter(Patterns::hasWildcard).toList();
          if (!patterns.isEmpty()) {
            skipped.addAll(PolicyService.matching(patterns, whole, archived));
          }
          return new Erasures.Result(
              local.absence(), local.entries(), local.more() || follows, List.copyOf(skipped));
        });
  }

  /** All records of erasures, in no order. */
  public List<ErasureCell> erasures() {
    return store.all(ErasureCell.KIND);
  }

  static <T> Write<T> writing(Operation<T> operation) {
    return new Write<>(
        batch -> {
          try {
            batch.require(Absence.SINCE);
            return operation.stage(batch);
          } catch (UnknownKindException e) {
            throw new ReplicationException(e.getMessage(), e);
          }
        },
        WEIGHT);
  }
}
