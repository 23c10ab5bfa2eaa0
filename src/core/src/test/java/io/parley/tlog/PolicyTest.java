package io.parley.tlog;

import static io.parley.tlog.Failures.assertMalformed;
import static io.parley.tlog.Failures.assertRejected;
import static io.parley.tlog.VectorLog.HEAD;
import static io.parley.tlog.VectorLog.LOG;
import static io.parley.tlog.VectorLog.NAME;
import static io.parley.tlog.VectorLog.NOTE;
import static io.parley.tlog.VectorLog.POLICY;
import static io.parley.tlog.VectorLog.WITNESS;
import static io.parley.tlog.VectorLog.note;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.tlog.VectorLog.Signer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTest {
  private static final Signer THIRD = VectorLog.witness(3);
  private static final Signer FOURTH = VectorLog.witness(4);
  private static final Signer CUSTODIAN = Signer.of(NAME, VerifierKey.Type.SIGNATURE, 9);
  private static final VerifierKey NODE_KEY = LOG.key().withName(VectorLog.NODE);
  private static final String KEYS =
      "log %s\nwitness a %s\nwitness b %s\nwitness c %s https://c.example/#top\n"
          .formatted(NODE_KEY, WITNESS.key(), THIRD.key(), FOURTH.key());
  private static final String TWO_OF_THREE = KEYS + "group two 2 a b c\nquorum two\n";

  @ParameterizedTest
  @CsvSource({
    "quorum none, - a b ab c ac bc abc", "quorum b, b ab bc abc",
        "group g 2 a b c;quorum g, ab ac bc abc",
    "group g all a b c;quorum g, abc", "group g any a b;quorum g, a b ab ac bc abc",
        "group g any a b;group h all g c;quorum h, ac bc abc"
  })
  void acceptsExactlyTheseSetsOfWitnesses(String rule, String accepted) {
    Policy policy = Policy.parse(KEYS + rule.replace(';', '\n'));
    Map<String, Signer> signers = Map.of("-", LOG, "a", WITNESS, "b", THIRD, "c", FOURTH);
    for (String set : List.of("-", "a", "b", "ab", "c", "ac", "bc", "abc")) {
      SignedNote note =
          note(HEAD, Stream.of(("-" + set).split("")).map(signers::get).toArray(Signer[]::new));
      if (List.of(accepted.split(" ")).contains(set)) {
        assertEquals(set.replace("-", "").length(), policy.verify(note).witnesses().size());
      } else {
        assertRejected("too few witnesses", () -> policy.verify(note));
        assertEquals(HEAD, policy.withoutQuorum().verify(note).head());
      }
    }
  }

  @Test
  void oneKeyIsOneWitness() {
    SignedNote repeated = note(HEAD, LOG, WITNESS, WITNESS, WITNESS.named(THIRD.key().name()));
    assertRejected(
        "got " + WITNESS.key().name() + ", want 2 of (a, b, c)",
        () -> Policy.parse(TWO_OF_THREE).verify(repeated));
    for (VerifierKey again : List.of(WITNESS.key(), WITNESS.key().withName("alias"))) {
      assertMalformed(
          "line 5: witness: got \"d\"", () -> Policy.parse(KEYS + "witness d " + again));
    }
    assertMalformed("line 5: member", () -> Policy.parse(KEYS + "group g 2 a a"));
    assertMalformed("line 6: member", () -> Policy.parse(KEYS + "group g any a\ngroup h 2 g a"));
  }

  @Test
  void aWitnessWithTwoKeysIsReportedOnce() {
    Signer renewed = VectorLog.witness(5).named(WITNESS.key().name());
    Policy policy =
        Policy.parse(KEYS + "witness d " + renewed.key() + "\ngroup g any a d\nquorum g");
    assertEquals(1, policy.verify(note(HEAD, LOG, WITNESS, renewed)).witnesses().size());
  }

  @Test
  void aNodeIsNoWitnessOfItsOwnLog() {
    Signer itself = THIRD.named("parley.example/shop/witness/n1");
    String rule = "\nwitness w " + itself.key() + "\nquorum w";
    assertRejected(
        "too few witnesses",
        () -> Policy.parse("log " + LOG.key() + rule).verify(note(HEAD, LOG, itself)));

    // The names of other logs have no such meaning.
    SignedNote foreign =
        note(new TreeHead(VectorLog.NODE, 3, HEAD.root()), LOG.named(VectorLog.NODE), itself);
    assertEquals(1, Policy.parse("log " + NODE_KEY + rule).verify(foreign).witnesses().size());
  }

  @Test
  void aNodeKeyIsTrustedForThatNodeOnly() {
    assertEquals(NODE_KEY, Policy.of(NODE_KEY).verify(signedAs("n1~00000000000000ff")).key());
    assertRejected(
        "unknown key", () -> Policy.of(LOG.key()).verify(signedAs("n1~00000000000000ff")));
    for (String other :
        List.of("n2~0000000000000001", "n10~0000000000000001", "n1~/n2~0000000000000001", "n1~1")) {
      assertRejected("unknown key", () -> Policy.of(NODE_KEY).verify(signedAs(other)));
    }
  }

  private static SignedNote signedAs(String origin) {
    String name = "parley.example/shop/" + origin;
    return note(new TreeHead(name, 3, HEAD.root()), LOG.named(name));
  }

  @Test
  void namesTheWriterRatherThanACustodian() {
    Policy policy = Policy.parse("log " + CUSTODIAN.key() + "\n" + KEYS + "quorum none");
    assertEquals(NODE_KEY, policy.verify(note(HEAD, CUSTODIAN, LOG)).key());
    assertEquals(CUSTODIAN.key(), policy.verify(note(HEAD, CUSTODIAN)).key());
  }

  @Test
  void unknownKeysAreIgnoredButNotEnough() {
    assertEquals(POLICY.verify(NOTE), POLICY.verify(note(HEAD, CUSTODIAN, THIRD, WITNESS, LOG)));
    assertRejected(
        "key id " + HexFormat.of().toHexDigits(CUSTODIAN.key().id()),
        () -> POLICY.verify(note(HEAD, CUSTODIAN, WITNESS)));
    assertRejected("no signature in that name", () -> POLICY.verify(note(HEAD, WITNESS)));
    assertRejected(
        "head of a?2J;", () -> POLICY.verify(note(new TreeHead("a\u009B2J", 3, HEAD.root()), LOG)));
  }

  @Test
  void aBadSignatureOfAKnownKeyFailsBesideAGoodOne() {
    for (Signer signer : List.of(LOG, WITNESS)) {
      SignedNote note = SignedNote.parse(NOTE.toString() + signer.sign("other\n") + "\n");
      assertRejected("invalid signature by " + signer.key().name(), () -> POLICY.verify(note));
    }
  }

  @Test
  void survivesEditors() {
    String text = TWO_OF_THREE;
    SignedNote enough = note(HEAD, LOG, WITNESS, FOURTH);
    for (String saved :
        List.of(
            "\uFEFF" + text.replace("\n", "\r\n"),
            text.replace("\n", "\n\uFEFF"),
            text.replace('\n', '\r'),
            text.strip(),
            text.indent(2),
            text.replace(" ", " \t"),
            text.replace(' ', '\u00A0'),
            text.replace("\n", " # geprüft\n\n#\n"),
            "# not\u2028quorum none\n" + text)) {
      assertEquals(HEAD, Policy.parse(saved).verify(enough).head());
      assertRejected("too few witnesses", () -> Policy.parse(saved).verify(NOTE));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "logs $L, keyword",
    "$L, keyword",
    "log, log KEY",
    "log $L $L, one key",
    "log $L a b, log KEY",
    "log n1, name+id+base64",
    "log x$L, key id",
    "log $W, a log's key",
    "witness, witness NAME KEY",
    "witness $W, witness NAME KEY",
    "witness d $L, a witness's key",
    "witness a $W, not defined yet",
    "witness none $W, not defined yet",
    "group g any, group NAME",
    "group g 0 a, 1 to 1",
    "group g 3 a b, 1 to 2",
    "group g two a b, 1 to 2",
    "group g 99999999999 a, 1 to 1",
    "group g any g, defined above",
    "group g any none, defined above",
    "quorum, quorum NAME",
    "quorum a b, quorum NAME",
    "quorum 2, defined above"
  })
  void errorsNameLineAndCause(String line, String cause) {
    String text =
        "\uFEFF# keys\r\n\r\n"
            + KEYS
            + line.replace("$L", LOG.key().toString())
                .replace("$W", VectorLog.witness(5).key().toString());
    assertMalformed("policy, line 7: ", () -> Policy.parse(text));
    assertMalformed(cause, () -> Policy.parse(text));
  }

  @Test
  void needsALogAndOneQuorum() {
    assertMalformed("log KEY", () -> Policy.parse(""));
    assertMalformed("no quorum", () -> Policy.parse(KEYS));
    assertMalformed("only one quorum", () -> Policy.parse(TWO_OF_THREE + "quorum none"));
    assertMalformed("a log's key", () -> Policy.of(WITNESS.key()));
  }

  @Test
  void nestingIsLimited() {
    StringBuilder text = new StringBuilder(KEYS + "group g4 any a\n");
    for (int i = 5; i <= 256; i++) {
      text.append("group g" + i + " any g" + (i - 1) + "\n");
    }
    Policy deepest = Policy.parse(text + "quorum g256");
    assertEquals(HEAD, deepest.verify(NOTE).head());
    assertRejected("too few witnesses", () -> deepest.verify(note(HEAD, LOG)));
    assertMalformed("more than 256", () -> Policy.parse(text + "group h any g256"));
  }
}
