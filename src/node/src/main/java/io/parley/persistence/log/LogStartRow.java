package io.parley.persistence.log;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Where an origin's stored log begins. A log without such a row begins at 0. */
@Entity
@Table(name = "parley_log_start")
class LogStartRow {
  @Id
  @Column(name = "origin_no")
  int originNo;

  @Column(name = "first_sequence", nullable = false)
  long firstSequence;

  /** The encoded {@link io.parley.replica.LogStart}. */
  @Column(nullable = false)
  byte[] content;

  protected LogStartRow() {}
}
