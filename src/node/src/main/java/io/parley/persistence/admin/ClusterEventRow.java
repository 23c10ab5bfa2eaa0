package io.parley.persistence.admin;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** The row of one {@link ClusterEvent}. Its id is the event's number. */
@Entity
@Table(name = "parley_event")
class ClusterEventRow {
  @Id long id;
  long micros;

  @Enumerated(EnumType.STRING)
  ClusterEvent.Kind kind;

  String node;
  String text;

  protected ClusterEventRow() {}

  ClusterEventRow(long id, ClusterEvent event) {
    this.id = id;
    this.micros = event.micros();
    this.kind = event.kind();
    this.node = event.node();
    this.text = event.text();
  }

  ClusterEvent event() {
    return new ClusterEvent(id, micros, kind, node, text);
  }
}
