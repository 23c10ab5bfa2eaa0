package io.parley.persistence.admin;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The row of one {@link StoredEvent} in the audit log. Its id is the event's number. */
@Entity
@Table(name = "parley_audit")
class AuditRow {
  @Id long id;
  long micros;
  String caller;
  String sender;
  String method;
  String path;
  int status;
  long times;
  boolean refusal;

  protected AuditRow() {}

  AuditRow(long id, StoredEvent event) {
    this.id = id;
    this.micros = event.micros();
    this.caller = event.caller();
    this.sender = event.sender();
    this.method = event.method();
    this.path = event.path();
    this.status = event.status();
    this.times = event.times();
    this.refusal = event.isRefusal();
  }

  StoredEvent event() {
    return new StoredEvent(id, micros, caller, sender, method, path, status, times);
  }
}
