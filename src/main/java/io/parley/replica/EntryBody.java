package io.parley.replica;

import io.parley.merkle.Hash;

/**
 * The part of an {@link Entry} that its leaf covers only by a salted hash. It is hashed, sent and
 * stored as a prefix and a payload. A new field goes into the prefix, after the salt.
 *
 * <p>No array is copied; do not change them.
 */
public final class EntryBody {
  private final byte[] salt;
  private final byte[] payload;
  private final Hash digest;

  /**
   * Takes a {@link #prefix} and a payload. Refuses bad ones with an {@link
   * IllegalArgumentException}.
   */
  public EntryBody(byte[] prefix, byte[] payload) {
    Checks.bytes("payload", payload, Limits.MAX_VALUE_BYTES);
    if (prefix.length != Entry.SALT_BYTES && prefix.length != 0) {
      throw new IllegalArgumentException(
          "salt: got " + prefix.length + " bytes, want " + Entry.SALT_BYTES + " or none");
    }
    this.salt = prefix;
    this.payload = payload;
    this.digest = Hash.sha256(prefix, payload);
  }

  /** All fields but the payload, encoded. */
  public byte[] prefix() {
    return salt;
  }

  byte[] salt() {
    return salt;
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
