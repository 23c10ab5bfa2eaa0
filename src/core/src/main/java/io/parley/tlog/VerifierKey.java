package io.parley.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import java.nio.ByteBuffer;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A named Ed25519 public key of 32 bytes, which are not copied. Its text is a C2SP "vkey". */
public record VerifierKey(String name, Type type, byte[] publicKey) {
  static final int KEY_BYTES = 32;
  private static final int SIGNATURE_BYTES = 64;

  /** The DER bytes that turn a raw Ed25519 key into the X.509 form, which the JDK reads. */
  private static final byte[] X509_PREFIX = HexFormat.of().parseHex("302a300506032b6570032100");

  /** What a key signs. */
  public enum Type {
    /** A note's text. */
    SIGNATURE(1),
    /** A head and the time at which a witness saw it. */
    COSIGNATURE(4);

    private final byte code;

    Type(int code) {
      this.code = (byte) code;
    }
  }

  /** Refuses an invalid name or length. */
  public VerifierKey {
    Syntax.keyName(name);
    if (publicKey.length != KEY_BYTES) {
      throw new IllegalArgumentException(
          "public key: got " + publicKey.length + " bytes, want " + KEY_BYTES);
    }
  }

  /** Reads what {@link #toString} writes. */
  public static VerifierKey parse(String vkey) {
    String[] parts = vkey.split("\\+", 3);
    if (parts.length < 3) {
      throw Syntax.invalid("key", vkey, "name+id+base64");
    }
    byte[] typed = Syntax.bytes("key", parts[2]);
    Type type =
        Stream.of(Type.values())
            .filter(one -> typed.length > 0 && one.code == typed[0])
            .findFirst()
            .orElseThrow(() -> Syntax.invalid("key", vkey, "an Ed25519 key of type 1 or 4"));
    VerifierKey key = new VerifierKey(parts[0], type, Arrays.copyOfRange(typed, 1, typed.length));
    if (!key.toString().equals(vkey)) {
      throw Syntax.invalid("key id", parts[1], "one that fits the name and the key");
    }
    return key;
  }

  /** The number by which a signature line names this key. */
  public int id() {
    return ByteBuffer.wrap(Hash.sha256((name + "\n").getBytes(UTF_8), typed()).bytes()).getInt();
  }

  private byte[] typed() {
    return ByteBuffer.allocate(1 + KEY_BYTES).put(type.code).put(publicKey).array();
  }

  /** The same key under another name. */
  public VerifierKey withName(String other) {
    return new VerifierKey(other, type, publicKey);
  }

  /** Checks the bytes that follow the key id in a signature line. */
  public boolean verifies(String text, byte[] signature) {
    // A cosignature begins with its time in 8 bytes, which must not be negative.
    int offset = type == Type.COSIGNATURE ? Long.BYTES : 0;
    if (signature.length != offset + SIGNATURE_BYTES || (offset > 0 && signature[0] < 0)) {
      return false;
    }
    byte[] encoded =
        ByteBuffer.allocate(X509_PREFIX.length + KEY_BYTES).put(X509_PREFIX).put(publicKey).array();
    try {
      Signature verifier = Signature.getInstance("Ed25519");
      verifier.initVerify(
          KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded)));
      verifier.update(
          (offset == 0 ? text : cosigned(text, ByteBuffer.wrap(signature).getLong()))
              .getBytes(UTF_8));
      return verifier.verify(signature, offset, SIGNATURE_BYTES);
    } catch (SignatureException | InvalidKeyException | InvalidKeySpecException e) {
      return false;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This JDK lacks Ed25519", e);
    }
  }

  static String cosigned(String text, long seconds) {
    return "cosignature/v1\ntime " + seconds + "\n" + text;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof VerifierKey that
        && name.equals(that.name)
        && type == that.type
        && Arrays.equals(publicKey, that.publicKey);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(publicKey);
  }

  @Override
  public String toString() {
    return name + "+" + HexFormat.of().toHexDigits(id()) + "+" + Syntax.base64(typed());
  }
}
