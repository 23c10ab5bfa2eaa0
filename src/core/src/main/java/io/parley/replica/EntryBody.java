package io.parley.replica;

import io.parley.merkle.Hash;
import io.parley.replica.internal.field.Checks;
import java.util.Arrays;

/**
 * The part of an {@link Entry} that can be erased, because the log's Merkle tree covers it only by
 * a salted hash. It is hashed, sent and stored as a prefix and a payload. The prefix is the salt,
 * followed by the attributes.
 *
 * <p>No array is copied; do not change them.
 */
public final class EntryBody {
  private final byte[] prefix;
  private final EntryAttributes attributes;
  private final byte[] payload;
  private final Hash digest;

  /**
   * Takes a {@link #prefix} and a payload. Refuses bad ones with an {@link
   * IllegalArgumentException}.
   */
  public EntryBody(byte[] prefix, byte[] payload) {
    this(prefix, attributesIn(prefix), payload);
  }

  private EntryBody(byte[] prefix, EntryAttributes attributes, byte[] payload) {
    Checks.bytes("payload", payload, Limits.MAX_VALUE_BYTES);
    if (prefix.length < Entry.SALT_BYTES && prefix.length != 0) {
      throw new IllegalArgumentException(
          "salt: got " + prefix.length + " bytes, want " + Entry.SALT_BYTES + " or none");
    }
    this.prefix = prefix;
    this.attributes = attributes;
    this.payload = payload;
    this.digest = Hash.sha256(prefix, payload);
  }

  /** Decodes a {@link #prefix}. Refuses a bad one with an {@link IllegalArgumentException}. */
  public static EntryAttributes attributesIn(byte[] prefix) {
    return prefix.length > Entry.SALT_BYTES
        ? EntryAttributes.decode(Arrays.copyOfRange(prefix, Entry.SALT_BYTES, prefix.length))
        : EntryAttributes.NONE;
  }

  static EntryBody of(byte[] salt, EntryAttributes attributes, byte[] payload) {
    byte[] fields = attributes.encode();
    byte[] prefix = Arrays.copyOf(salt, Entry.SALT_BYTES + fields.length);
    System.arraycopy(fields, 0, prefix, Entry.SALT_BYTES, fields.length);
    return new EntryBody(prefix, attributes, payload);
  }

  /** All fields but the payload, encoded. */
  public byte[] prefix() {
    return prefix;
  }

  EntryAttributes attributes() {
    return attributes;
  }

  /** The bytes that were appended. */
  public byte[] payload() {
    return payload;
  }

  /** The SHA-256 of the prefix followed by the payload. */
  public Hash digest() {
    return digest;
  }
}
