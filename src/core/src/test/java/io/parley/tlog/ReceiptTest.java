package io.parley.tlog;

import static io.parley.tlog.Failures.assertMalformed;
import static io.parley.tlog.Failures.assertRejected;
import static io.parley.tlog.Failures.unlessRefused;
import static io.parley.tlog.VectorLog.HASHES;
import static io.parley.tlog.VectorLog.HEAD;
import static io.parley.tlog.VectorLog.LEAVES;
import static io.parley.tlog.VectorLog.LOG;
import static io.parley.tlog.VectorLog.NAME;
import static io.parley.tlog.VectorLog.NOTE;
import static io.parley.tlog.VectorLog.PAYLOADS;
import static io.parley.tlog.VectorLog.POLICY;
import static io.parley.tlog.VectorLog.WITNESS;
import static io.parley.tlog.VectorLog.note;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.merkle.InclusionProof;
import io.parley.merkle.MerkleTree;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.Identity;
import io.parley.replica.Limits;
import io.parley.replica.Stamp;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptTest {
  private static final String TEXT = VectorLog.receipt();

  private static ProvedEntry verify(String text) {
    return Receipt.parse(text).verify(POLICY);
  }

  private static Entry entry(String node, byte[] salt, byte[] payload) {
    return new Entry(new Stamp(new Origin(node, 1), 1, 5), 0, "text/plain", salt, payload);
  }

  /** Signs a log that has only this entry. */
  private static ProvedEntry prove(Entry entry) {
    SignedNote note = note(new TreeHead(NAME, 1, entry.leaf()), LOG, WITNESS);
    return verify(
        Receipt.of(
                entry.canonical(),
                entry.salt(),
                entry.payload(),
                new InclusionProof(0, 1, List.of()),
                note)
            .toString());
  }

  @Test
  void writesTheVector() {
    for (int i = 0; i < 3; i++) {
      Stamp stamp = new Stamp(new Origin("n1", 1), i + 1, 1_700_000_000_000_000L + i);
      assertArrayEquals(
          LEAVES.get(i),
          new Entry(stamp, i, "text/plain", new byte[16], PAYLOADS.get(i).getBytes(UTF_8))
              .canonical());
    }
    assertEquals(VectorLog.vector("keys.txt"), LOG.key() + "\n" + WITNESS.key() + "\n");
    assertEquals(VectorLog.vector("two.tlog-proof"), TEXT.replaceFirst("extra .*\n", ""));
  }

  @Test
  void provesTheVector() {
    ProvedEntry proved = verify(TEXT);
    byte[] payload = "two".getBytes(UTF_8);
    assertArrayEquals(payload, proved.payload());
    assertEquals(
        new Leaf(
            "n1~0000000000000001",
            2,
            1_700_000_000_000_001L,
            1,
            "text/plain",
            3,
            Hash.sha256(new byte[16], payload),
            "default"),
        proved.leaf());
    assertEquals(
        new Policy.Verified(
            HEAD, LOG.key(), List.of(new Policy.Witnessed(WITNESS.key().name(), VectorLog.TIME))),
        proved.signed());
  }

  @Test
  void provesStreamAndAttributes() {
    for (Identity identity : List.of(new Identity("id-1", "till", 0), Identity.of("till", 7))) {
      byte[] fields =
          new CanonicalWriter(1)
              .text("Zoë")
              .text("k")
              .text(identity.id())
              .text("till")
              .number(identity.sequence())
              .hash(HEAD.root())
              .text("n1~0000000000000002/4")
              .toByteArray();
      EntryBody body =
          new EntryBody(
              ByteBuffer.allocate(16 + fields.length).put(16, fields).array(), new byte[1]);
      int partition = ByteBuffer.wrap(Hash.sha256("k".getBytes(UTF_8)).bytes()).getInt() & 1023;
      Entry entry =
          new Entry(
              new Stamp(new Origin("n1", 1), 1, 0),
              new EntryHeader(
                  0, "a/b", 1, body.digest(), "orders", partition, identity.hash("orders")),
              body);
      ProvedEntry proved = prove(entry);
      assertEquals("orders", proved.leaf().stream());
      assertEquals(
          entry.attributes(),
          new EntryAttributes(
              proved.key(),
              new Identity(proved.id(), proved.source(), proved.sourceSequence()),
              proved.writer(),
              HEAD.root(),
              proved.copyOf()));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 65_536, Limits.MAX_VALUE_BYTES})
  void provesPayloadsWithAndWithoutSalt(int size) {
    byte[] payload = new byte[size];
    new Random(size).nextBytes(payload);
    assertArrayEquals(payload, prove(entry("n1", new byte[16], payload)).payload());
    assertArrayEquals(payload, prove(entry("n1", new byte[0], payload)).payload());
  }

  @Test
  void withoutBodyProvesOnlyTheLeaf() {
    ProvedEntry proved =
        verify(
            Receipt.of(LEAVES.get(2), null, null, MerkleTree.inclusionProof(2, HASHES), NOTE)
                .toString());
    assertEquals(5, proved.leaf().size());
    assertNull(proved.payload());
  }

  @ParameterizedTest
  @EnumSource
  void tamperingIsNamed(Tampering tampering) {
    assertRejected(tampering.cause, () -> verify(tampering.apply(TEXT)));
  }

  @Test
  void noCharacterCanBeChangedOrCutOff() {
    byte[] bytes = TEXT.getBytes(UTF_8);
    for (int i = 0; i < bytes.length - 1; i++) {
      for (byte[] changed : List.of(Tampering.flipped(bytes, i), Arrays.copyOf(bytes, i))) {
        assertEquals(
            Optional.empty(), unlessRefused(() -> verify(new String(changed, UTF_8))), "byte " + i);
      }
    }
  }

  @Test
  void aLogCannotProveAnotherOriginOrPlace() {
    assertRejected("it is n2~", () -> prove(entry("n2", new byte[16], new byte[1])));
    assertRejected("it is 1~", () -> prove(entry("1", new byte[16], new byte[1])));
    assertRejected(
        "sequence is 4",
        () ->
            prove(
                new Entry(
                    new Stamp(new Origin("n1", 1), 5, 5), 4, "a/b", new byte[0], new byte[0])));
    SignedNote earlier = note(new TreeHead(NAME, 1, HASHES.get(0)), LOG, WITNESS);
    assertRejected("size is 1", () -> verify(TEXT.replace(NOTE.toString(), earlier.toString())));
  }

  @Test
  void survivesEditors() {
    for (String saved :
        List.of(
            "\uFEFF" + TEXT.replace("\n", "\r\n"),
            TEXT.replace('\n', '\r'),
            TEXT.strip(),
            "\n" + TEXT + "\n\n",
            TEXT.indent(4),
            TEXT.replace("\n", " \t\n"),
            TEXT.replace(' ', '\u00A0'))) {
      assertEquals(TEXT, Receipt.parse(saved).toString());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "(?s).*, '', first line",
    "@v1, @v2, first line",
    "extra .*\\n, '', begins with extra",
    "extra .*, extra !, extra: got",
    "extra .*, extra AAk=, extra: truncated",
    "extra .*, extra AAEA, leaf: content",
    "index 1\\n, '', begins with index",
    "index 1, index 01, index: got",
    "index 1, index -1, index: got",
    "index 1, index 9223372036854775808, index: got",
    "N7v9, '', path: got",
    "(?s)\\n\\n.*, '', truncated",
    "—, -, em dash",
    "(?s).*, $0$0, several"
  })
  void badSyntaxIsNamed(String pattern, String replacement, String cause) {
    assertMalformed(cause, () -> verify(TEXT.replaceFirst(pattern, replacement)));
  }

  @ParameterizedTest
  @CsvSource({
    "^85, 84, 4 fields",
    "6e31, 6eff, UTF-8",
    "^85626e3101, 85626e311801, want fewer",
    "8501, 8502, tag",
    "035820, 1a800000005820, size",
    "5820, 581f, hash",
    "..$, '', length"
  })
  void malformedLeavesAreRefused(String pattern, String replacement, String cause) {
    String hex = HexFormat.of().formatHex(LEAVES.get(0)).replaceFirst(pattern, replacement);
    assertMalformed(cause, () -> Leaf.decode(HexFormat.of().parseHex(hex)));
  }

  @Test
  void leavesOfLaterReleasesMayHaveMoreFields() {
    String hex = HexFormat.of().formatHex(LEAVES.get(0)).replace("8501", "8901") + "f600f607";
    assertEquals(Leaf.decode(LEAVES.get(0)), Leaf.decode(HexFormat.of().parseHex(hex)));
  }
}
