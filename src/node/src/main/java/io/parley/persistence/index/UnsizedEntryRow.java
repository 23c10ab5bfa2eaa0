package io.parley.persistence.index;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An entry that was damaged when the index was created. Its repair adds its size to the totals. */
@Entity
@Table(name = "parley_unsized_entry")
class UnsizedEntryRow {
  @Id long id;

  protected UnsizedEntryRow() {}
}
