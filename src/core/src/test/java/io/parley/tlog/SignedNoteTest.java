package io.parley.tlog;

import static io.parley.tlog.Failures.assertMalformed;
import static io.parley.tlog.VectorLog.HEAD;
import static io.parley.tlog.VectorLog.LOG;
import static io.parley.tlog.VectorLog.NAME;
import static io.parley.tlog.VectorLog.NOTE;
import static io.parley.tlog.VectorLog.WITNESS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SignedNoteTest {
  @Test
  void theLastEmptyLineEndsTheText() {
    String text = NOTE + "\nGrüße\n";
    SignedNote outer = new SignedNote(text, List.of(LOG.sign(text)));
    assertEquals(outer, SignedNote.parse(outer.toString()));
  }

  @Test
  void takesAHundredSignatures() {
    String line = LOG.sign("a\n") + "\n";
    assertEquals(100, SignedNote.parse("a\n\n" + line.repeat(100)).signatures().size());
    assertMalformed("got 101", () -> SignedNote.parse("a\n\n" + line.repeat(101)));
  }

  @ParameterizedTest
  @CsvSource({
    "'', empty line",
    "a;;, signature lines",
    "a;— k AAAAAAA=;, empty line",
    "a;;— k AAAAAAA=, signature lines",
    "a\tb;;— k AAAAAAA=;, control",
    "a;;- k AAAAAAA=;, em dash",
    "a;;— k+ AAAAAAA=;, key name",
    "a;;—  AAAAAAA=;, key name",
    "a;;— k\u00A0 AAAAAAA=;, key name",
    "a;;— k AAAAAAA;, padding",
    "a;;— k AAAAAAB=;, base64",
    "a;;— k AAAAAA==;, a key id and a signature"
  })
  void malformedNotesAreRefused(String note, String cause) {
    assertMalformed(cause, () -> SignedNote.parse(note.replace(';', '\n')));
  }

  @ParameterizedTest
  @CsvSource({
    "a;3;, three lines",
    "a;3;R, three lines",
    "a;3;R;;b;, three lines",
    ";3;R;, log name",
    "a;03;R;, size",
    "a;+3;R;, size",
    "a;٣;R;, size",
    "a;9223372036854775808;R;, size",
    "a;3;AAAA;, root"
  })
  void malformedHeadsAreRefused(String text, String cause) {
    assertMalformed(
        cause, () -> TreeHead.parse(text.replace(';', '\n').replace("R", "A".repeat(43) + "=")));
  }

  @Test
  void aHeadHasOneReading() {
    assertEquals(HEAD, TreeHead.parse(HEAD.text() + "extension\n"));
    assertMalformed("log name", () -> new TreeHead(HEAD.text() + "x", 4, HEAD.root()));
    assertMalformed("size", () -> new TreeHead(NAME, -1, HEAD.root()));
  }

  @Test
  void aKeyMayHaveAPlusInItsBase64() {
    byte[] bytes = new byte[32];
    Arrays.fill(bytes, (byte) 0xFB);
    VerifierKey key = new VerifierKey("zeugé", VerifierKey.Type.COSIGNATURE, bytes);
    assertTrue(key.toString().split("\\+", -1).length > 3);
    assertEquals(key, VerifierKey.parse(key.toString()));
    assertEquals(key.hashCode(), VerifierKey.parse(key.toString()).hashCode());
  }

  @ParameterizedTest
  @CsvSource({
    "f99690ae, f99690af, key id",
    "D29c, D29d, key id",
    "D29c, '', 29 bytes",
    "AYqI, AoqI, type 1 or 4",
    "AYqI.*, '', type 1 or 4",
    "shop, my shop, key name"
  })
  void malformedKeysAreRefused(String pattern, String replacement, String cause) {
    assertMalformed(
        cause, () -> VerifierKey.parse(LOG.key().toString().replaceFirst(pattern, replacement)));
  }

  @Test
  void impossibleSignaturesAndKeysDoNotVerify() {
    byte[] good = LOG.secret().sign("a\n");
    byte[] ones = new byte[64];
    Arrays.fill(ones, (byte) -1);
    assertTrue(LOG.key().verifies("a\n", good));
    for (byte[] bad :
        List.of(
            new byte[0],
            new byte[64],
            ones,
            Arrays.copyOf(good, 65),
            LOG.secret().cosign("a\n", 1))) {
      assertFalse(LOG.key().verifies("a\n", bad));
    }
    assertFalse(
        new VerifierKey(NAME, VerifierKey.Type.SIGNATURE, Arrays.copyOf(ones, 32))
            .verifies("a\n", good));
    assertFalse(WITNESS.key().verifies("a\n", WITNESS.secret().cosign("a\n", -1)));
    assertMalformed("seed: got 64", () -> SigningKey.fromSeed(ones));
  }
}
