package io.parley.persistence.index;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The {@link ShortHash} of an entry's key. The table's only index is (hash_high, id). */
@Entity
@Table(name = "parley_entry_key")
class EntryKeyRow {
  /** The entry's. */
  @Id long id;

  @Column(name = "hash_high", nullable = false)
  long hashHigh;

  @Column(name = "hash_low", nullable = false)
  long hashLow;

  @Column(name = "stream_no", nullable = false)
  int streamNo;

  protected EntryKeyRow() {}

  EntryKeyRow(long id, ShortHash key, int streamNo) {
    this.id = id;
    this.hashHigh = key.high();
    this.hashLow = key.low();
    this.streamNo = streamNo;
  }
}
