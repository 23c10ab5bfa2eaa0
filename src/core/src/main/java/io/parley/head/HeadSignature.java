package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import io.parley.tlog.VerifierKey;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One signature of a {@link Head}.
 *
 * @param signer a node's id, or an outside witness's key name
 * @param bytes as in a note, after the key id; not copied
 */
public record HeadSignature(Role role, String signer, VerifierKey key, byte[] bytes) {
  /** The length limit of an outside witness's name. */
  public static final int MAX_SIGNER_CHARS = 255;

  /** What a signature states. The order is part of the stored format. */
  public enum Role {
    /** The log's own node wrote these entries. */
    WRITER,
    /** A node holds these entries, which their writer has not signed. */
    CUSTODIAN,
    /** Another node has checked the head against its copy of the log. */
    PEER,
    /** A witness outside the cluster has checked that the log only grew. */
    OUTSIDE;

    /** Whether it is a witness's cosignature, and not a signature of the log. */
    public boolean cosigns() {
      return this == PEER || this == OUTSIDE;
    }
  }

  /** Refuses values out of bounds with an {@link IllegalArgumentException}. */
  public HeadSignature {
    if (role != Role.OUTSIDE) {
      Origin.requireNodeId(signer);
    } else if (signer.length() > MAX_SIGNER_CHARS) {
      throw new IllegalArgumentException(
          "witness name: got " + signer.length() + " characters, want at most " + MAX_SIGNER_CHARS);
    }
    // An Ed25519 signature has 64 bytes. A cosignature has its time in 8 more.
    int length = role.cosigns() ? 72 : 64;
    if (bytes.length != length) {
      throw new IllegalArgumentException(
          "signature: got " + bytes.length + " bytes, want " + length);
    }
  }

  static VerifierKey key(Role role, String signer, Origin origin, byte[] publicKey) {
    return switch (role) {
      case WRITER, CUSTODIAN ->
          new VerifierKey(KeyNames.log(origin), VerifierKey.Type.SIGNATURE, publicKey);
      case PEER ->
          new VerifierKey(KeyNames.witness(signer), VerifierKey.Type.COSIGNATURE, publicKey);
      case OUTSIDE -> new VerifierKey(signer, VerifierKey.Type.COSIGNATURE, publicKey);
    };
  }

  static HeadSignature read(Origin origin, FieldReader in) {
    Role role = Fields.choice("role", Role.values(), in);
    String signer = in.name();
    return new HeadSignature(
        role, signer, key(role, signer, origin, Fields.bytes(in)), Fields.bytes(in));
  }

  void write(FieldWriter to) {
    Fields.choice(role, to).text(signer).bytes(key.publicKey()).bytes(bytes);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof HeadSignature that
        && role == that.role
        && signer.equals(that.signer)
        && key.equals(that.key)
        && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return role + " " + signer;
  }
}
