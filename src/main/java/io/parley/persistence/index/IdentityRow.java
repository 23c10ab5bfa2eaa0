package io.parley.persistence.index;

import io.parley.replica.Entry;
import io.parley.replica.Identity;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The {@link ShortHash} of an entry's identity. */
@Entity
@Table(name = "parley_identity")
class IdentityRow {
  /** Sorts a row after all that can expire, so no sweep reads it. */
  static final long KEPT = 1L << 62;

  /**
   * The entry's, with {@link #KEPT} if it stays until the cut. Without a body, an id cannot be told
   * from a source's number, so it stays too.
   */
  @Id long id;

  @Column(name = "hash_high", nullable = false)
  long hashHigh;

  @Column(name = "hash_low", nullable = false)
  long hashLow;

  @Column(nullable = false)
  long version;

  @Column(nullable = false)
  long stamp;

  protected IdentityRow() {}

  IdentityRow(long entryId, ShortHash hash, Entry entry) {
    Identity identity = entry.attributes().identity();
    id = identity != null && identity.id() != null ? entryId : entryId | KEPT;
    hashHigh = hash.high();
    hashLow = hash.low();
    version = entry.version();
    stamp = entry.timestamp();
  }
}
