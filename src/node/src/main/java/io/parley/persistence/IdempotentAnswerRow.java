package io.parley.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The answer to a write with an idempotency key, or to the last one of a lane. */
@Entity
@Table(name = "parley_idempotent_answer")
class IdempotentAnswerRow {
  /** The idempotency key; KEY is a reserved word to some providers. */
  @Id String name;

  @Column(name = "request_hash", nullable = false)
  byte[] content;

  @Column(nullable = false)
  String origin;

  @Column(name = "first_seq", nullable = false)
  long first;

  @Column(name = "entry_count", nullable = false)
  long entryCount;

  @Column(nullable = false)
  long stamp;

  @Column(nullable = false)
  long created;

  protected IdempotentAnswerRow() {}

  IdempotentAnswerRow(IdempotentAnswer answer) {
    name = answer.key();
    content = answer.content();
    origin = answer.origin().toString();
    first = answer.first();
    entryCount = answer.count();
    stamp = answer.timestamp();
    created = answer.createdMicros();
  }
}
