package io.parley.persistence.index;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Consecutive sequence numbers of a source, both inclusive. No two ranges touch. */
@Entity
@IdClass(SourceRangeRow.Key.class)
@Table(name = "parley_source_range")
class SourceRangeRow {
  /** The primary key; public, as JPA wants it. */
  public static class Key implements Serializable {
    @Nullable UUID sourceHash;
    long lastSequence;

    /** For the provider. */
    public Key() {}

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Key that
          && Objects.equals(sourceHash, that.sourceHash)
          && lastSequence == that.lastSequence;
    }

    @Override
    public int hashCode() {
      return Objects.hash(sourceHash, lastSequence);
    }
  }

  /** A {@link ShortHash}. */
  @Id
  @Column(name = "source_hash")
  UUID sourceHash;

  @Id
  @Column(name = "last_sequence")
  long lastSequence;

  @Column(name = "first_sequence", nullable = false)
  long firstSequence;

  protected SourceRangeRow() {}

  SourceRangeRow(UUID sourceHash, long first, long last) {
    this.sourceHash = sourceHash;
    this.firstSequence = first;
    this.lastSequence = last;
  }
}
