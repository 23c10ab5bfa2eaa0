package io.parley.tlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.merkle.Hash;
import io.parley.merkle.MerkleTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The log in {@code vectors/tlog}, and its keys. */
final class VectorLog {
  static final String NODE = "parley.example/shop/n1";
  static final String NAME = NODE + "~0000000000000001";
  static final long TIME = 1_700_000_001;
  static final List<String> PAYLOADS = List.of("one", "two", "three");
  static final List<byte[]> LEAVES =
      vector("leaves.txt").lines().map(HexFormat.of()::parseHex).toList();
  static final List<Hash> HASHES = LEAVES.stream().map(MerkleTree::leafHash).toList();
  static final TreeHead HEAD = new TreeHead(NAME, 3, MerkleTree.root(HASHES));
  static final Signer LOG = Signer.of(NAME, VerifierKey.Type.SIGNATURE, 1);
  static final Signer WITNESS = witness(2);
  static final SignedNote NOTE = note(HEAD, LOG, WITNESS);
  static final Policy POLICY =
      Policy.parse("log %s\nwitness n2 %s\nquorum n2\n".formatted(LOG.key(), WITNESS.key()));

  record Signer(SigningKey secret, VerifierKey key) {
    static Signer of(String name, VerifierKey.Type type, int seedByte) {
      byte[] seed = new byte[32];
      Arrays.fill(seed, (byte) seedByte);
      SigningKey secret = SigningKey.fromSeed(seed);
      return new Signer(secret, new VerifierKey(name, type, secret.publicKey()));
    }

    Signer named(String name) {
      return new Signer(secret, key.withName(name));
    }

    NoteSignature sign(String text) {
      return new NoteSignature(
          key.name(),
          key.id(),
          key.type() == VerifierKey.Type.SIGNATURE ? secret.sign(text) : secret.cosign(text, TIME));
    }
  }

  private VectorLog() {}

  static String vector(String name) {
    try (InputStream in = VectorLog.class.getResourceAsStream("/vectors/tlog/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Signer witness(int node) {
    return Signer.of("parley.example/shop/witness/n" + node, VerifierKey.Type.COSIGNATURE, node);
  }

  static SignedNote note(TreeHead head, Signer... signers) {
    return new SignedNote(
        head.text(), Stream.of(signers).map(one -> one.sign(head.text())).toList());
  }

  /** The receipt of the entry {@code two}. */
  static String receipt() {
    return Receipt.of(
            LEAVES.get(1),
            new byte[16],
            "two".getBytes(UTF_8),
            MerkleTree.inclusionProof(1, HASHES),
            NOTE)
        .toString();
  }

  /** Computes each hash of a tile by its definition. */
  static TileSource tiles(List<Hash> leaves) {
    return tile -> {
      int span = 1 << (8 * tile.level());
      return IntStream.range(0, tile.width())
          .map(i -> (256 * (int) tile.index() + i) * span)
          .mapToObj(from -> MerkleTree.root(leaves.subList(from, from + span)))
          .toList();
    };
  }
}
