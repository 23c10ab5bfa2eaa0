package io.parley.persistence.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Arrays;

/** A log's heads, the public keys, or this node's seed. */
@Entity
@Table(name = "parley_signing")
class SigningRow {
  @Id String name;

  @Column(nullable = false)
  byte[] content;

  @Column(nullable = false)
  byte[] checksum;

  protected SigningRow() {}

  SigningRow(String name, byte[] content) {
    this.name = name;
    this.content = content;
    this.checksum = checksum(name, content);
  }

  boolean isIntact() {
    return Arrays.equals(checksum, checksum(name, content));
  }

  private static byte[] checksum(String name, byte[] content) {
    return Hash.sha256((name + "\n").getBytes(UTF_8), content).bytes();
  }
}
