package io.parley.node.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.crdt.PnCounter;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.node.error.LimitReachedException;
import io.parley.node.error.MergeConflictException;
import io.parley.node.error.ReplicationException;
import io.parley.node.error.SerialisationException;
import io.parley.node.writer.Write;
import io.parley.node.writer.Writes;
import io.parley.persistence.StoredKeys;
import io.parley.replica.Entry;
import io.parley.replica.Feed;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Appending to the log and consuming it. Thread-safe; a write may hold its thread for one commit.
 */
public final class EventLog {
  /** The minimum time for which an idempotency key's answer is kept. */
  public static final Duration REMEMBERED = Duration.ofDays(1);

  /** Payload bytes that one page of the feed reads into memory. */
  public static final long PAGE_BYTES = 1L << 20;

  private final Writes writer;
  private final Store store;
  private final StorageLimits limits;
  private final IdempotencyKeys keys;

  /** Writes through the one writer, whose store is {@code store}, while there is room. */
  public EventLog(Writes writer, Store store, StoredKeys keys, StorageLimits limits) {
    this.writer = writer;
    this.store = store;
    this.limits = limits;
    this.keys = new IdempotencyKeys(keys, limits.keys());
  }

  /** The keys, which appends share with all other writes. */
  public IdempotencyKeys keys() {
    return keys;
  }

  /**
   * Appends the payloads as consecutive entries, all or none, and answers when they are durable.
   *
   * @param key the same key gives the first answer again, for a day; null: none
   * @return fails with {@link MergeConflictException} if the key was used for another request, with
   *     {@link LimitReachedException} if a storage limit is reached, with {@link
   *     ReplicationException} if it cannot be done now
   */
  public CompletionStage<Appended> append(List<Value> payloads, @Nullable String key) {
    Write<Appended> write = appending(payloads, key);
    return writer.write(write.operation(), write.bytes());
  }

  /** As {@link #append}, for a batch. */
  public Write<Appended> appending(List<Value> payloads, @Nullable String key) {
    if (payloads.isEmpty()) {
      throw new SerialisationException("entries: got none, want at least one");
    }
    int bytes = payloads.stream().mapToInt(p -> p.bytes().length + 100).sum();
    if (key == null) {
      return new Write<>(batch -> stage(batch, payloads, bytes), bytes);
    }
    Hash request = fingerprint(payloads);
    return new Write<>(
        batch ->
            Appended.of(
                keys.once(
                    batch,
                    key,
                    request,
                    () -> stage(batch, payloads, bytes).under(key, request, batch.now()))),
        bytes);
  }

  private Appended stage(WriteBatch batch, List<Value> payloads, int bytes) {
    limits.requireForEntries(batch, bytes);
    List<Entry> entries = new ArrayList<>();
    Runnable append =
        () -> payloads.forEach(p -> entries.add(batch.append(p.mediaType(), p.bytes())));
    if (payloads.size() == 1) {
      append.run();
    } else {
      batch.together(append);
    }
    Entry first = entries.get(0);
    return new Appended(first.origin(), first.sequence(), payloads.size(), first.timestamp());
  }

  /** Hashes a request. A media type that all payloads share is hashed once. */
  private static Hash fingerprint(List<Value> payloads) {
    List<String> types = payloads.stream().map(Value::mediaType).toList();
    boolean alike = types.stream().allMatch(types.get(0)::equals);
    byte[][] hashes = new byte[payloads.size() + 1][];
    hashes[0] =
        Hash.sha256((alike ? types.get(0) : String.join("\n", types)).getBytes(UTF_8)).bytes();
    for (int i = 0; i < payloads.size(); i++) {
      hashes[i + 1] = Hash.sha256(payloads.get(i).bytes()).bytes();
    }
    return Hash.sha256(hashes);
  }

  /** Records one removal and returns the updated activity counter at this node. */
  public Write<PnCounter> removing() {
    return new Write<>(WriteBatch::removal, 100);
  }

  /**
   * The entries after a cursor; see {@link Feed}.
   *
   * @param max the maximum number of entries, from 1
   */
  public Feed feed(VersionVector after, int max) {
    return Feed.read(store, writer.state(), after, max, PAGE_BYTES);
  }
}
