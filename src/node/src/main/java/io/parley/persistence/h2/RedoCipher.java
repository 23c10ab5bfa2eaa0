package io.parley.persistence.h2;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the records of one {@link RedoFile} (AES-GCM, NIST SP 800-38D). The secret is stored in
 * the database. So if H2 encrypts the database, the records are protected too. Not thread-safe.
 */
final class RedoCipher {
  static final int SALT_BYTES = 16;

  /** How much longer a record becomes. */
  static final int TAG_BYTES = 16;

  private static final int KEY_BYTES = 16;
  private static final int NONCE_BYTES = 12;

  /**
   * A record is encrypted in pieces of this size, to make many calls. The JVM uses the processor's
   * AES instructions only once a method has been called often.
   */
  private static final int PIECE_BYTES = 4096;

  private final SecretKeySpec key;
  private final byte[] proof;
  private final Cipher cipher;

  /**
   * Derives a file's key from the database's secret.
   *
   * @param secret the secret that is stored in the database
   * @param salt random for each file, because another file may reuse a record number
   */
  RedoCipher(byte[] secret, byte[] salt) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret, "HmacSHA256"));
      byte[] derived = mac.doFinal(salt);
      this.key = new SecretKeySpec(derived, 0, KEY_BYTES, "AES");
      this.proof = Arrays.copyOfRange(derived, KEY_BYTES, derived.length);
      this.cipher = Cipher.getInstance("AES/GCM/NoPadding");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every JDK has these: " + e, e);
    }
  }

  /** 16 bytes that only a holder of the secret can derive from this salt. */
  byte[] proof() {
    return proof.clone();
  }

  /**
   * Writes the encrypted record into {@code target}, from {@code offset} on.
   *
   * @param number no other record of this file has it
   */
  void encrypt(long number, byte[] record, byte[] target, int offset) {
    try {
      Cipher begun = begin(Cipher.ENCRYPT_MODE, number);
      int from = 0;
      int to = offset;
      for (; record.length - from > PIECE_BYTES; from += PIECE_BYTES) {
        to += begun.update(record, from, PIECE_BYTES, target, to);
      }
      begun.doFinal(record, from, record.length - from, target, to);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot encrypt record " + number + ": " + e, e);
    }
  }

  /** The record; empty if it is damaged, or was not encrypted with this number. */
  Optional<byte[]> decrypt(long number, byte[] encrypted) {
    if (encrypted.length < TAG_BYTES) {
      return Optional.empty();
    }
    try {
      return Optional.of(begin(Cipher.DECRYPT_MODE, number).doFinal(encrypted));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Cannot decrypt record " + number + ": " + e, e);
    }
  }

  private Cipher begin(int mode, long number) throws GeneralSecurityException {
    byte[] nonce = ByteBuffer.allocate(NONCE_BYTES).putLong(Integer.BYTES, number).array();
    cipher.init(mode, key, new GCMParameterSpec(8 * TAG_BYTES, nonce));
    return cipher;
  }
}
