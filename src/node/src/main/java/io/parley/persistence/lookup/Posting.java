package io.parley.persistence.lookup;

import io.parley.merkle.Hash;
import io.parley.replica.Entry;
import io.parley.replica.Identity;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * One item of the index of ids or keys. It leads from the hash of an identity or key to an entry's
 * position, which is its {@link io.parley.persistence.log.OriginKey}.
 *
 * @param tag for a key, the number of the stream; for an identity, {@link #MAY_EXPIRE} or 0
 * @param version 0 for a key
 * @param timestamp 0 for a key
 */
record Posting(ShortHash hash, long position, int tag, long version, long timestamp) {
  /** The identity is known to be an id, and not a source's number. Only a body tells them apart. */
  static final int MAY_EXPIRE = 1;

  /**
   * Stands for the hash of an entry that was damaged when it was indexed. Its real hash could be
   * any.
   */
  static final ShortHash UNKNOWN = new ShortHash(0, 0);

  static final Comparator<Posting> ORDER = Comparator.comparingLong(Posting::position);

  static Posting ofIdentity(Hash hash, long position, Entry entry, @Nullable Identity identity) {
    return new Posting(
        ShortHash.of(hash),
        position,
        identity != null && identity.id() != null ? MAY_EXPIRE : 0,
        entry.version(),
        entry.timestamp());
  }

  static Posting unknown(long position) {
    return new Posting(UNKNOWN, position, 0, 0, 0);
  }

  static Posting ofKey(String key, long position, int streamNo) {
    return new Posting(ShortHash.of(key), position, streamNo, 0, 0);
  }
}
