package io.parley.head;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.parley.crdt.Origin;
import io.parley.head.HeadSignature.Role;
import io.parley.merkle.Hash;
import io.parley.tlog.SigningKey;
import io.parley.tlog.VerifierKey;
import java.util.List;

/**
 * A node's private keys. A signature does not cover its key's name, so each role needs a key of its
 * own. They derive from one seed, so that there is one secret to back up.
 */
public final class NodeKeys {
  /** The length of a seed. */
  public static final int SEED_BYTES = 32;

  private final String node;
  private final SigningKey writer;
  private final SigningKey custodian;
  private final SigningKey witness;

  /** Takes {@link #SEED_BYTES} secret random bytes. */
  public NodeKeys(String node, byte[] seed) {
    if (seed.length != SEED_BYTES) {
      throw new IllegalArgumentException("seed: got " + seed.length + " bytes, want " + SEED_BYTES);
    }
    this.node = Origin.requireNodeId(node);
    this.writer = derive(seed, "writer " + node);
    this.custodian = derive(seed, "custodian " + node);
    this.witness = derive(seed, "witness " + node);
  }

  private static SigningKey derive(byte[] seed, String purpose) {
    return SigningKey.fromSeed(
        Hash.sha256(("parley " + purpose + "\n").getBytes(US_ASCII), seed).bytes());
  }

  /** What this node tells its peers. */
  public PublicKeys publicKeys() {
    return PublicKeys.of(node, writer.publicKey(), witness.publicKey());
  }

  /** Whether the head has this node's signature in that role. */
  public boolean hasSigned(Head head, Role role) {
    return head.isSignedBy(verifier(head, role));
  }

  /**
   * Adds this node's signature.
   *
   * @param seconds the time of a cosignature, since 1970
   */
  public Head sign(Head head, Role role, long seconds) {
    byte[] bytes =
        role.cosigns() ? witness.cosign(head.text(), seconds) : key(role).sign(head.text());
    return head.with(List.of(new HeadSignature(role, node, verifier(head, role), bytes)));
  }

  /**
   * Signs a text for {@link PublicKeys#log}. It must have no line feed, so that the signature
   * cannot pass for that of a head.
   */
  public byte[] signLine(String text) {
    if (text.indexOf('\n') >= 0) {
      throw new IllegalArgumentException("text: got a line feed, want none");
    }
    return writer.sign(text);
  }

  private VerifierKey verifier(Head head, Role role) {
    return HeadSignature.key(role, node, head.origin(), key(role).publicKey());
  }

  private SigningKey key(Role role) {
    return switch (role) {
      case WRITER -> writer;
      case CUSTODIAN -> custodian;
      case PEER, OUTSIDE -> witness;
    };
  }
}
