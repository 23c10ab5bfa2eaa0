package io.parley.tlog;

import io.parley.merkle.Hash;
import io.parley.merkle.InclusionProof;
import io.parley.merkle.MerkleTree;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A proof that an entry is in a signed log, in the format C2SP tlog-proof. It has a {@link
 * SignedNote} with the log's root hash, and the Merkle path from the entry's {@link Leaf} to that
 * root.
 *
 * <p>The line {@code extra} holds the entry. It begins with the leaf. If the receipt has the body,
 * the <b>prefix</b> (salt and attributes) and the payload follow. The leaf and the prefix each have
 * their length in front, as in a {@link Bundle}.
 */
public final class Receipt {
  private static final String HEADER = "c2sp.org/tlog-proof@v1";
  private static final int SALT_BYTES = 16;

  private final byte[] extra;
  private final long index;
  private final List<Hash> path;
  private final SignedNote note;

  private Receipt(byte[] extra, long index, List<Hash> path, SignedNote note) {
    this.extra = extra;
    this.index = index;
    this.path = path;
    this.note = note;
  }

  /** Builds a receipt. It has a body only if both prefix and payload are given. */
  public static Receipt of(
      byte[] leaf,
      byte @Nullable [] prefix,
      byte @Nullable [] payload,
      InclusionProof proof,
      SignedNote note) {
    ByteArrayOutputStream extra = new ByteArrayOutputStream();
    extra.writeBytes(Bundle.encode(List.of(leaf)));
    if (prefix != null && payload != null) {
      extra.writeBytes(Bundle.encode(List.of(prefix)));
      extra.writeBytes(payload);
    }
    return new Receipt(extra.toByteArray(), proof.index(), proof.path(), note);
  }

  /** Reads a receipt's file, whatever an editor did to its line endings and blanks. */
  public static Receipt parse(String file) {
    String[] parts = (String.join("\n", Syntax.lines(file)).strip() + "\n").split("\n\n", 2);
    List<String> lines = List.of(parts[0].split("\n", -1));
    if (!lines.get(0).equals(HEADER)) {
      throw Syntax.invalid("first line", lines.get(0), HEADER);
    }
    if (parts.length < 2) {
      throw new IllegalArgumentException("receipt: truncated before its signed head");
    }
    if (parts[1].contains("\n" + HEADER + "\n")) {
      throw new IllegalArgumentException("receipt: got several in one file, want one");
    }
    return new Receipt(
        Syntax.bytes("extra", value(lines, 1, "extra")),
        Syntax.number("index", value(lines, 2, "index")),
        lines.stream().skip(3).map(line -> Syntax.hash("path", line)).toList(),
        SignedNote.parse(parts[1]));
  }

  private static String value(List<String> lines, int at, String field) {
    String line = at < lines.size() ? lines.get(at) : "";
    if (!line.startsWith(field + " ")) {
      throw Syntax.invalid("line " + (at + 1), line, "one that begins with " + field);
    }
    return line.substring(field.length() + 1);
  }

  /** The leaf, unverified. */
  public Leaf leaf() {
    return Leaf.decode(Bundle.next("extra", ByteBuffer.wrap(extra)));
  }

  /** The signed head, unverified. */
  public SignedNote note() {
    return note;
  }

  /** Checks the signatures, the path and the body. */
  public ProvedEntry verify(Policy policy) {
    return verifyUnder(policy.verify(note));
  }

  /** The same for a {@link #note} that a policy has verified, which many receipts may share. */
  public ProvedEntry verifyUnder(Policy.Verified signed) {
    TreeHead head = signed.head();
    ByteBuffer in = ByteBuffer.wrap(extra);
    byte[] bytes = Bundle.next("extra", in);
    Leaf leaf = Leaf.decode(bytes);
    leaf.requireAt(head.name(), index);
    if (index >= head.size()) {
      throw new VerificationException(
          "index: got " + index + ", but the head's size is " + head.size());
    }
    if (!new InclusionProof(index, head.size(), path)
        .verify(MerkleTree.leafHash(bytes), head.root())) {
      throw new VerificationException(
          "the path does not lead to the signed root: the path or the entry's header was changed");
    }
    return in.hasRemaining()
        ? withBody(leaf, in, signed)
        : new ProvedEntry(leaf, null, null, null, null, 0, null, null, signed);
  }

  private static ProvedEntry withBody(Leaf leaf, ByteBuffer in, Policy.Verified signed) {
    byte[] prefix = Bundle.next("extra", in);
    byte[] payload = new byte[in.remaining()];
    in.get(payload);
    // The size fixes where the attributes end and the payload begins.
    if (payload.length != leaf.size() || !Hash.sha256(prefix, payload).equals(leaf.digest())) {
      throw new VerificationException(
          "the payload, or its writer, key or id, does not match the entry's hash");
    }
    if (prefix.length <= SALT_BYTES) {
      return new ProvedEntry(leaf, null, null, null, null, 0, null, payload, signed);
    }
    return Syntax.within("attributes", () -> withAttributes(leaf, prefix, payload, signed));
  }

  private static ProvedEntry withAttributes(
      Leaf leaf, byte[] prefix, byte[] payload, Policy.Verified signed) {
    CborReader fields = new CborReader(prefix, SALT_BYTES).tagged(1);
    String writer = fields.text();
    String key = fields.text();
    String id = fields.text();
    String source = fields.text();
    long sourceSequence = fields.natural();
    fields.bytes(); // The fingerprint.
    return new ProvedEntry(
        leaf, writer, key, id, source, sourceSequence, fields.text(), payload, signed);
  }

  @Override
  public String toString() {
    return HEADER
        + "\nextra "
        + Syntax.base64(extra)
        + "\nindex "
        + index
        + "\n"
        + path.stream()
            .map(hash -> Syntax.base64(hash.bytes()) + "\n")
            .collect(Collectors.joining())
        + "\n"
        + note;
  }
}
