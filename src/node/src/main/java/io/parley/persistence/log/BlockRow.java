package io.parley.persistence.log;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An {@link EntryBlock} as it is stored. */
@Entity
@Table(name = "parley_entry_block")
public class BlockRow {
  /** {@link OriginKey} with the first sequence that the block can hold. */
  @Id long id;

  /** The timestamp of its first entry, so that a node's start decodes no block. */
  @Column(name = "first_stamp", nullable = false)
  long firstStamp;

  @Column(nullable = false)
  byte[] headers;

  @Column(nullable = false)
  byte[] bodies;

  protected BlockRow() {}

  BlockRow(long id, long firstStamp, byte[] headers, byte[] bodies) {
    this.id = id;
    this.firstStamp = firstStamp;
    this.headers = headers;
    this.bodies = bodies;
  }
}
