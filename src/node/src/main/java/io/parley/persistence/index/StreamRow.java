package io.parley.persistence.index;

import io.parley.persistence.log.OriginKey;
import io.parley.replica.Entry;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * The totals of one origin's entries in one stream. The count, size and first entry cover only
 * entries that still have a body; the last entry may lack one.
 */
@Entity
@Table(name = "parley_stream")
class StreamRow {
  /** {@link OriginKey} with the stream's number. */
  @Id long id;

  @Column(nullable = false)
  String name;

  @Column(nullable = false)
  long entries;

  @Column(name = "size_bytes", nullable = false)
  long sizeBytes;

  /** The oldest entry with a body, if there is one. */
  @Column(name = "first_id", nullable = false)
  long firstId;

  @Column(name = "first_stamp", nullable = false)
  long firstStamp;

  @Column(name = "last_id", nullable = false)
  long lastId;

  @Column(name = "last_stamp", nullable = false)
  long lastStamp;

  protected StreamRow() {}

  StreamRow(long id, String name) {
    this.id = id;
    this.name = name;
  }

  int streamNo() {
    return (int) OriginKey.number(id);
  }

  void add(long entryId, Entry entry) {
    // Until an entry with a body is counted, each new entry becomes the first. So the first
    // one with a body stays there.
    if (entries == 0) {
      firstId = entryId;
      firstStamp = entry.timestamp();
    }
    if (entry.hasBody()) {
      entries++;
      sizeBytes += entry.header().size();
    }
    lastId = entryId;
    lastStamp = entry.timestamp();
  }
}
