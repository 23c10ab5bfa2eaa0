package io.parley.it.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.parley.api.log.EntryJson;
import io.parley.crdt.Origin;
import io.parley.merkle.InclusionProof;
import io.parley.replica.Entry;
import io.parley.replica.Stamp;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.Receipt;
import io.parley.tlog.SignedNote;
import io.parley.tlog.SigningKey;
import io.parley.tlog.TreeHead;
import io.parley.tlog.VerifierKey;
import jakarta.json.Json;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A fixed receipt with its keys, and receipts of any entry under {@link #NODE_KEY}. */
@NullMarked
final class SampleReceipts {
  static final String LOG =
      "parley.example/shop/n1~0000000000000001+f99690ae+AYqI4910CfGV/VLbLTy6XXLKZwm/HZQSG/N0iAG0D29c";
  static final String WITNESS =
      "parley.example/shop/witness/n2+dfffe0e4+BIE5dw6ofRdfVqNUZsNMfszLjYqRtO43ol32D1uPybOU";
  static final String POLICY = "log " + LOG + "\nwitness n2 " + WITNESS + "\nquorum n2\n";
  static final SigningKey OTHER = SigningKey.fromSeed(new byte[32]);
  static final VerifierKey NODE_KEY =
      new VerifierKey("parley/n1", VerifierKey.Type.SIGNATURE, OTHER.publicKey());

  static final String LEAF =
      "0040 85626e3101021b00060a24181e40018501016a746578742f706c61696e035820"
          + "8551e6f2ec14d6d783ce71965856a33021b68df68a0dccb759fc20ad73ce0613";
  static final String BODY = " 0010 " + "00".repeat(16) + " 74776f";
  static final String RECEIPT = vector(LEAF + BODY);
  static final String SHOWN =
      """
      {"origin":"n1~0000000000000001","sequence":1,"timestamp":"2023-11-14T22:13:20.000001Z",
       "stream":"default","mediaType":"text/plain","size":3,"text":"two"}
      """;

  private SampleReceipts() {}

  static Entry entry(String writer, long sequence, String mediaType, byte[] payload) {
    return new Entry(stamp(writer), sequence, mediaType, new byte[0], payload);
  }

  static Stamp stamp(String writer) {
    return new Stamp(new Origin(writer, -2), 2, 1_700_000_000_000_000L);
  }

  static String shown(Entry entry) {
    return new String(EntryJson.of(entry, false, Json.createObjectBuilder()), UTF_8);
  }

  /** The receipt from a log of this one entry. */
  static String signed(Entry entry, String log) {
    String head = new TreeHead(log, 1, entry.leaf()).text();
    SignedNote note =
        new SignedNote(
            head, List.of(new NoteSignature(log, NODE_KEY.withName(log).id(), OTHER.sign(head))));
    return Receipt.of(
            entry.canonical(),
            entry.salt(),
            entry.payload(),
            new InclusionProof(0, 1, List.of()),
            note)
        .toString();
  }

  /** The second of three entries. Go's sumdb packages accept this path and the log's signature. */
  static String vector(String extra) {
    return """
        c2sp.org/tlog-proof@v1
        extra %s
        index 1
        N7v9H7FmkEE/aLjbbcbpeYAAy1+jPT0dCibrfuvyeaw=
        Xyq1SZ2AVMbc+hK36YYLLPj2BQ0uErSmq9oRwEc+w9M=

        parley.example/shop/n1~0000000000000001
        3
        d15Zo2yYiE48QUX3+YmC0jvK1YhKKn0AJBJCsWkuCEc=

        — parley.example/shop/n1~0000000000000001 +ZaQru9iHjEREOh6cj8Ja7EOpmcGmPWnpvwjGXw2PT88n2gOIGys1GubAmRDERJke2xyTrbs1VctVNj8z7tWYSjfhAg=
        — parley.example/shop/witness/n2 3//g5AAAAABlU/EBNkcbbkYpawjQAJ0w5gjy+1s/7y1HlN7ZeffYHSGMO0Vc/NNBU9bCfzlvjCYASpkMwYlSsAIHV2nFbmMLvzCACQ==
        """
        .formatted(
            Base64.getEncoder().encodeToString(HexFormat.of().parseHex(extra.replace(" ", ""))));
  }
}
