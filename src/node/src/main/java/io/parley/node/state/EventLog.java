package io.parley.node.state;

import io.parley.access.Rights;
import io.parley.crdt.PnCounter;
import io.parley.merkle.Hash;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.NoFailoverException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.SerialisationException;
import io.parley.node.writer.Operation;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.persistence.StoredKeys;
import io.parley.replica.Absence;
import io.parley.replica.Deduplicator;
import io.parley.replica.Entry;
import io.parley.replica.EntryRef;
import io.parley.replica.ErasureCell;
import io.parley.replica.Identity;
import io.parley.replica.LogIndex;
import io.parley.replica.NewEntry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.lane.Change;
import io.parley.replica.internal.stream.Corrections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Appends entries to the log, and checks them against the storage limits. Thread-safe; a write may
 * hold its thread for one commit.
 *
 * <p>Two things make a retry safe. An entry's <b>identity</b>, which is its id or its source and
 * sequence number, makes a repeat count as a duplicate. An <b>idempotency key</b> makes a repeated
 * request get its first response.
 */
public final class EventLog {
  /** The minimum time for which the answer under an idempotency key or in a lane is kept. */
  public static final Duration REMEMBERED = Duration.ofDays(1);

  /** Payload bytes that one page of the feed reads into memory. */
  public static final long PAGE_BYTES = 1L << 20;

  private final Writes writer;

  private final Deduplicator deduplicator;
  private final AppendCounts counts = new AppendCounts();
  private final StorageLimits limits;
  private final IdempotencyKeys keys;
  private final StreamQuota streams;

  /** Writes through the one writer, whose store has this index, while there is room. */
  public EventLog(Writes writer, LogIndex index, StoredKeys keys, StorageLimits limits) {
    this.writer = writer;
    this.streams = new StreamQuota(index, limits);
    this.deduplicator = new Deduplicator(index);
    this.limits = limits;
    this.keys = new IdempotencyKeys(keys, limits);
  }

  /** The keys, which appends share with all other writes. */
  public IdempotencyKeys keys() {
    return keys;
  }

  public AppendCounts counts() {
    return counts;
  }

  /** Whether the entry is for the default stream, and has neither key nor identity. */
  public static boolean isPlain(NewEntry entry) {
    return entry.stream().equals(Entry.DEFAULT_STREAM)
        && entry.attributes().key() == null
        && entry.attributes().identity() == null;
  }

  /**
   * Appends the entries in a row, all or none, and skips those whose identity is known. Completes
   * with a result for each when they are durable.
   *
   * @param key the same key gives the first answer again, for a day; null: none
   * @return fails with {@link MergeConflictException} if the key was used for another request or an
   *     identity for other content, with {@link LimitReachedException} if a storage limit is
   *     reached, with {@link ReplicationException} if it cannot be done now
   */
  public CompletionStage<List<Appended>> append(List<NewEntry> entries, @Nullable String key) {
    return append(entries, key, null);
  }

  /**
   * As {@link #append(List, String)}, for a caller who may be restricted.
   *
   * @param tenant a restricted caller's name, against whose limit a new stream counts; null for an
   *     unrestricted caller
   */
  public CompletionStage<List<Appended>> append(
      List<NewEntry> entries, @Nullable String key, @Nullable String tenant) {
    Write<List<Appended>> write = appending(entries, key, tenant);
    return writer.write(write.operation(), write.bytes());
  }

  /** As {@link #append(List, String)}, but returns the write instead of queuing it. */
  public Write<List<Appended>> appending(List<NewEntry> entries, @Nullable String key) {
    return appending(entries, key, null);
  }

  /** As {@link #append(List, String, String)}, but returns the write instead of queuing it. */
  public Write<List<Appended>> appending(
      List<NewEntry> entries, @Nullable String key, @Nullable String tenant) {
    if (entries.isEmpty()) {
      throw new SerialisationException("entries: got none, want at least one");
    }
    int bytes = 0;
    List<Hash> identities = new ArrayList<>();
    for (NewEntry entry : entries) {
      Rights.requireUnreserved(entry.stream());
      requireUnreserved(entry.mediaType());
      bytes += weight(entry);
      Optional.ofNullable(entry.identity()).ifPresent(identities::add);
    }
    Operation<List<Appended>> operation =
        key == null ? batch -> stage(batch, entries, tenant) : once(entries, key, tenant);
    return new Write<>(Operation.appending(identities, operation), bytes);
  }

  /**
   * How an append behaves in a request that has failed over. Any node recognises the repeat of an
   * entry with an identity. One without cannot be taken back, because readers may have seen it.
   */
  public Repetition<List<Appended>> repetition(NewEntry entry, @Nullable String tenant) {
    boolean identified = entry.identity() != null;
    return new Repetition<>(
        identified ? Change.REPEATABLE : Change.ONCE,
        (batch, copy) -> {
          Optional<Entry> first = batch.lanes().entry(copy);
          if (first.isPresent()) {
            return List.of(Appended.of(first.get(), false, false));
          }
          if (!identified) {
            throw new NoFailoverException("this node no longer has the entry");
          }
          return stage(batch, List.of(entry), tenant);
        });
  }

  /** Refuses the media type of corrections. */
  public static void requireUnreserved(String mediaType) {
    if (mediaType.regionMatches(
        true, 0, Corrections.MEDIA_TYPE, 0, Corrections.MEDIA_TYPE.length())) {
      throw new SerialisationException(
          "The media type %s is reserved. To correct an event, use POST /streams/{stream}/corrections."
              .formatted(Corrections.MEDIA_TYPE));
    }
  }

  /** Stages writes all or none, and refuses entries that do not fit a hard limit together. */
  public static void together(WriteBatch batch, Runnable writes) {
    HardLimitCheck.together(batch, writes);
  }

  /** Stages a correction. It is never a duplicate, although an event's corrections share an id. */
  public Entry stageCorrection(WriteBatch batch, NewEntry correction) {
    limits.requireForEntries(batch, weight(correction));
    HardLimitCheck.require(batch, correction);
    return batch.append(correction);
  }

  private Operation<List<Appended>> once(
      List<NewEntry> entries, String key, @Nullable String tenant) {
    Hash request = KeyedAppends.fingerprint(entries);
    return batch ->
        KeyedAppends.results(
            keys.once(
                batch,
                key,
                request,
                () ->
                    KeyedAppends.stored(
                        stage(batch, entries, tenant), IdempotencyKeys.name(key), request, batch)));
  }

  private List<Appended> stage(WriteBatch batch, List<NewEntry> entries, @Nullable String tenant) {
    // Duplicates are found first, because no limit applies to them.
    List<Optional<Appended>> known = new ArrayList<>();
    long bytes = 0;
    for (NewEntry entry : entries) {
      Optional<Appended> first =
          deduplicator.find(batch, entry).map(found -> result(batch, entry, found));
      known.add(first);
      bytes += first.isEmpty() ? weight(entry) : 0;
    }
    if (bytes > 0) {
      limits.requireForEntries(batch, bytes);
    }
    // Every entry has some weight, so zero bytes means that all of them are duplicates.
    List<String> newStreams = tenant == null || bytes == 0 ? List.of() : newStreams(batch, entries);
    List<Appended> results = new ArrayList<>();
    Runnable append =
        () -> {
          for (NewEntry entry : entries) {
            // The number of results so far is the index of this entry.
            results.add(known.get(results.size()).orElseGet(() -> stageOne(batch, entry)));
          }
          // The owners are recorded last, so that the entries get consecutive timestamps.
          newStreams.forEach(
              stream -> streams.claim(batch, stream, Objects.requireNonNull(tenant)));
        };
    // A single write is all or none by itself, and needs no rollback.
    if (entries.size() == 1 && newStreams.isEmpty()) {
      append.run();
    } else {
      HardLimitCheck.together(batch, append);
    }
    results.forEach(counts::addIfDuplicate);
    return results;
  }

  /**
   * What {@link #copy} has appended.
   *
   * @param conflicts those of the entries whose identity was known with other content
   */
  public record Copied(int entries, int conflicts) {}

  /**
   * Stages copies from another cluster, except those that are here already. One that conflicts is
   * appended too, because refusing it would stop its link for ever. Call it within {@link
   * WriteBatch#together}.
   *
   * @param unsent tests whether the sender has never sent an entry before. Such an entry may use
   *     the id of an erased or expired one again, whose header alone does not prove a repeat
   */
  public Copied copy(
      WriteBatch batch,
      List<NewEntry> entries,
      Predicate<NewEntry> unsent,
      @Nullable String tenant) {
    if (!entries.isEmpty()) {
      limits.requireForEntries(batch, entries.stream().mapToLong(EventLog::weight).sum());
    }
    List<String> newStreams = tenant == null ? List.of() : newStreams(batch, entries);
    int appended = 0;
    int conflicts = 0;
    for (NewEntry entry : entries) {
      Deduplicator.Result result = stageUnlessKnown(batch, entry);
      boolean conflict = result.status() == Deduplicator.Status.CONFLICT;
      // The earlier entry has lost its body for good, and the sender has never sent this one. So
      // this may be a new event that uses the id again, and it is kept.
      boolean unproved =
          result.status() == Deduplicator.Status.DUPLICATE
              && !result.entry().hasBody()
              && !result.entry().isArchived()
              && unsent.test(entry);
      if (conflict || unproved) {
        batch.append(entry);
      }
      conflicts += conflict ? 1 : 0;
      appended += result.status() != Deduplicator.Status.DUPLICATE || unproved ? 1 : 0;
    }
    newStreams.forEach(stream -> streams.claim(batch, stream, Objects.requireNonNull(tenant)));
    return new Copied(appended, conflicts);
  }

  /**
   * Queues a write that appends. An entry that repeats an archived id is compared with the archived
   * body; see {@link ArchivedRepeats}.
   */
  public <T> CompletableFuture<T> submit(Write<T> write) {
    return writer.submit(write.operation(), write.bytes());
  }

  /** The streams that these entries create, and that therefore need a record of their owner. */
  private List<String> newStreams(WriteBatch batch, List<NewEntry> entries) {
    return entries.stream()
        .map(NewEntry::stream)
        .distinct()
        .filter(stream -> streams.needsOwner(batch, stream))
        .toList();
  }

  /** Appends an entry of the node itself, unless its identity is known. No limit applies. */
  public Deduplicator.Status stageOwn(WriteBatch batch, NewEntry entry) {
    return deduplicator.append(batch, entry).status();
  }

  /**
   * Stages an entry that was no duplicate when the request began. It is checked again, because it
   * may repeat an earlier entry of the same request.
   */
  private Appended stageOne(WriteBatch batch, NewEntry entry) {
    return result(batch, entry, stageUnlessKnown(batch, entry));
  }

  private Deduplicator.Result stageUnlessKnown(WriteBatch batch, NewEntry entry) {
    HardLimitCheck.require(batch, entry);
    if (streams.isEmpty(entry.stream())) {
      streams.requireRoom(batch, writer.state(), entry.stream());
    }
    return deduplicator.append(batch, entry);
  }

  /**
   * Whether the first entry with a repeat's identity was erased. An archived or cut entry does not
   * show that, so the records of erasures are searched: first for one of that entry, and then for
   * one of its key. The key is taken from the repeat, because the first entry has lost it with its
   * body.
   */
  private static boolean isErased(WriteBatch batch, NewEntry repeat, Entry first) {
    if (first.hasBody()) {
      return false;
    }
    Absence absence = first.absence();
    if (absence != null && !first.isArchived()) {
      return absence.cause() == Absence.Cause.ERASED;
    }
    String key = repeat.attributes().key();
    return batch.named(ErasureCell.KIND, EntryRef.of(first).toString()).stream()
            .anyMatch(one -> one.scope() == null)
        || (key != null
            && batch
                .named(ErasureCell.KIND, ErasureCell.nameOf(first.header().partition()))
                .stream()
                .anyMatch(
                    one ->
                        one.target().equals(ErasureCell.hashOf(key)) && one.coversHeader(first)));
  }

  /**
   * Turns the outcome for one entry into its result. A conflict throws, and refuses the request.
   */
  private Appended result(WriteBatch batch, NewEntry entry, Deduplicator.Result result) {
    if (result.status() != Deduplicator.Status.CONFLICT) {
      boolean duplicate = result.status() == Deduplicator.Status.DUPLICATE;
      return Appended.of(
          result.entry(), duplicate, duplicate && isErased(batch, entry, result.entry()));
    }
    counts.addConflict();
    // The caller may have no right to the other entry, so the message says nothing about it.
    Identity identity = Objects.requireNonNull(entry.attributes().identity());
    String source = identity.source() == null ? "" : " of source \"" + identity.source() + "\"";
    throw new MergeConflictException(
        identity.id() == null
            ? "sequence: got %d%s with another stream, key, media type or payload than before, want the first content again"
                .formatted(identity.sequence(), source)
            : "id: got \"%s\"%s with another key, media type or payload than before, want the first content again"
                .formatted(identity.id(), source));
  }

  /**
   * The estimated bytes of an entry, for the queue and the storage limit. The 100 stands for all
   * that is not counted here, such as the header.
   */
  private static int weight(NewEntry entry) {
    Identity identity = entry.attributes().identity();
    return 100
        + entry.payload().length
        + length(entry.attributes().key())
        + length(entry.attributes().writer())
        + (identity == null ? 0 : length(identity.id()) + length(identity.source()));
  }

  private static int length(@Nullable String text) {
    return text == null ? 0 : text.length();
  }

  /** Records one removal and returns the updated activity counter at this node. */
  public Write<PnCounter> removing() {
    return new Write<>(WriteBatch::removal, 100);
  }
}
