package io.parley.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Random;

/**
 * Random bytes that are written and deleted again, to test whether the database accepts a write of
 * some size. Nothing reads them.
 */
@Entity
@Table(name = "parley_probe")
class ProbeRow {
  /** The size of a large value. */
  private static final int ROW_BYTES = 256 * 1024;

  @Id
  @Column(name = "probe_no")
  int number;

  @Column(nullable = false)
  byte[] content;

  protected ProbeRow() {}

  ProbeRow(int number, byte[] content) {
    this.number = number;
    this.content = content;
  }

  /** Replaces all rows with new ones that hold this many bytes together. */
  static void fill(EntityManager em, int bytes) {
    removeAll(em);
    for (int from = 0; from < bytes; from += ROW_BYTES) {
      byte[] content = new byte[Math.min(ROW_BYTES, bytes - from)];
      // Not zeros: databases compress large values.
      new Random(from).nextBytes(content);
      em.persist(new ProbeRow(from / ROW_BYTES, content));
    }
  }

  static void removeAll(EntityManager em) {
    em.createQuery("delete from ProbeRow p").executeUpdate();
  }
}
