package io.parley.retention.internal;

import io.parley.merkle.Hash;
import io.parley.replica.EntryRef;
import org.jspecify.annotations.Nullable;

/**
 * Asks the sinks that write to SQL tables which expired entries an erasure concerns. The log no
 * longer has their bodies, so only the exported rows can tell them from other entries with the same
 * identity.
 *
 * <p>A row matches if it has the stream, identity and site, and either {@code original} or {@code
 * content} selects it.
 *
 * @param identity the hash of the identity that the entries have in this cluster
 * @param site the sender whose copies are meant; null if the erasure is not limited to one sender
 * @param original the digest of the erased entry at its sender, which selects the copies of that
 *     entry; null selects none
 * @param content a hash of id and content, which selects the entries that equal the erased one;
 *     null selects none
 * @param before {@code content} selects only the entries that were first written before this time,
 *     in microseconds by this cluster's clock
 */
public record RowQuery(
    String stream,
    Hash identity,
    @Nullable String site,
    @Nullable Hash original,
    @Nullable Hash content,
    long before) {

  /** The entry of a row that was found. */
  public record Found(EntryRef entry, Hash digest, String stream) {}

  /** Selects the entries that equal an erased one, wherever they are from. */
  public static RowQuery ofEqual(String stream, Hash identity, Hash content, long before) {
    return new RowQuery(stream, identity, null, null, content, before);
  }
}
