package io.parley.persistence;

import io.parley.crdt.Origin;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A log entry; only ever inserted. */
@Entity
@Table(name = "parley_entry")
class EntryRow {
  /** {@link OriginKey} with the sequence. */
  @Id long id;

  @Column(nullable = false)
  long version;

  @Column(nullable = false)
  long stamp;

  @Column(name = "media_type", nullable = false)
  String mediaType;

  @Column(name = "size_bytes", nullable = false)
  int sizeBytes;

  @Column(nullable = false)
  byte[] salt;

  /** The {@link Entry#digest}, which would keep the entry provable if its payload were erased. */
  @Column(nullable = false)
  byte[] digest;

  @Column(nullable = false)
  byte[] payload;

  protected EntryRow() {}

  Entry entry(Origin origin) {
    return new Entry(
        new Stamp(origin, version, stamp), OriginKey.number(id), mediaType, salt, payload);
  }
}
