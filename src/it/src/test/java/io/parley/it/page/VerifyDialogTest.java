package io.parley.it.page;

import static io.parley.it.page.SampleReceipts.BODY;
import static io.parley.it.page.SampleReceipts.LEAF;
import static io.parley.it.page.SampleReceipts.LOG;
import static io.parley.it.page.SampleReceipts.NODE_KEY;
import static io.parley.it.page.SampleReceipts.OTHER;
import static io.parley.it.page.SampleReceipts.POLICY;
import static io.parley.it.page.SampleReceipts.RECEIPT;
import static io.parley.it.page.SampleReceipts.SHOWN;
import static io.parley.it.page.SampleReceipts.WITNESS;
import static io.parley.it.page.SampleReceipts.entry;
import static io.parley.it.page.SampleReceipts.shown;
import static io.parley.it.page.SampleReceipts.signed;
import static io.parley.it.page.SampleReceipts.stamp;
import static io.parley.it.page.SampleReceipts.vector;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.it.support.Eventually;
import io.parley.merkle.Hash;
import io.parley.replica.CanonicalWriter;
import io.parley.replica.Entry;
import io.parley.replica.EntryBody;
import io.parley.replica.EntryHeader;
import io.parley.replica.Identity;
import io.parley.tlog.NoteSignature;
import io.parley.tlog.Receipt;
import io.parley.tlog.VerifierKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.chrome.ChromeDriver;

/** Gives the page's Verify dialog good and bad receipts, in a browser. */
@NullMarked
class VerifyDialogTest {
  private static final String VERIFIED = "Verified with your trusted keys";
  private static final String FAILED = "Verification failed";

  private static final String VERIFY =
      """
      const [trust, shown] = arguments;
      return (async () => {
        const {exact} = await import('/page/client.js');
        const {verifyEntry} = await import('/page/verify.js');
        const {View} = await import('/page/view.js');
        trust ? localStorage.setItem('parley.trust', trust) : localStorage.clear();
        const root = document.body;
        verifyEntry(new View(root, {node: 'n9'}, () => {}), exact(shown));
        await new Promise(done => new MutationObserver(done).observe(root, {subtree: true, characterData: true}));
        return root.querySelector('dialog').innerText;
      })();
      """;

  /** Returns the positions at which a receipt still verifies when changed or cut. */
  private static final String MUTATE =
      """
      const [receipt, trust] = arguments;
      return (async () => {
        const {verifyReceipt} = await import('/page/tlog/receipt.js');
        const policy = await (await import('/page/tlog/policy.js')).Policy.parse(trust);
        await verifyReceipt(receipt, policy);
        const wrong = [];
        for (let i = 0; i < receipt.length; i++) {
          const rest = receipt.slice(i + 1);
          for (const end of ['', rest, String.fromCharCode(receipt.charCodeAt(i) ^ 1) + rest]) {
            await verifyReceipt(receipt.slice(0, i) + end, policy).then(
              () => wrong.push(`${i}: accepted`),
              failure => failure.name === 'Error' || wrong.push(`${i}: ${failure}`));
          }
        }
        return wrong;
      })();
      """;

  private static StubNode node;
  private static NameProxy names;
  private static ChromeDriver browser;

  @BeforeAll
  static void start() throws IOException {
    node = new StubNode();
    names = new NameProxy();
    browser = Browser.start(names);
    browser.manage().timeouts().scriptTimeout(Eventually.DEADLINE);
    load();
  }

  @AfterAll
  static void stop() throws IOException {
    if (browser != null) {
      browser.quit();
    }
    names.close();
    node.close();
  }

  @BeforeEach
  void forgetResponses() {
    node.reset();
  }

  @Test
  void theVectorVerifiesWithAPolicyAKeyOrTheNodesKeys() {
    assertSays(
        verify(RECEIPT, POLICY, SHOWN),
        VERIFIED,
        "with its payload",
        "3 entries",
        "Cosigned parley.example/shop/witness/n2 at");
    assertEquals(
        "2023-11-14T22:13:21.000Z",
        browser.executeScript("return document.querySelector('li time').dateTime"));
    assertSays(verify(RECEIPT, LOG, SHOWN), VERIFIED, "n2: its key is not in the policy");
    assertSays(
        verify(
            RECEIPT,
            "\ufeff# Ours\u2028quorum none\r\n" + POLICY.replace("\n", " # Checked\r\n\t"),
            SHOWN),
        VERIFIED);
    node.responses.put("policy", POLICY);
    assertSays(verify(RECEIPT, "", SHOWN), "Verified only with keys from n9", "weaker");
    assertSays(verify(RECEIPT, NODE_KEY.toString(), SHOWN), FAILED, "Unknown key");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      @v1        | @v2      | First line
      index 1    | index 0  | the index
      index 1    | index 3  | Index: got 3, want 0 to 2
      index 1    | index 01 | want a decimal number
      N7v9       | M7v9     | inclusion path
      Xyq1.*\\n   | ''       | Inclusion path: got 1 hashes, want more
      Xyq1.*\\n   | $0$0     | Inclusion path: got 3 hashes, want fewer
      (?m)^3$    | 4        | size or root
      d15Z       | e15Z     | size or root
      HjEREOh6   | HjEREOh7 | Invalid signature
      U/EBNkcb   | U/ECNkcb | Invalid cosignature
      —.*/n2.*\\n | ''       | Too few witnesses: got none, want n2
      """)
  void aChangedProofNamesTheCause(String regex, String replacement, String cause) {
    assertSays(verify(RECEIPT.replaceFirst(regex, replacement), POLICY, SHOWN), FAILED, cause);
  }

  @ParameterizedTest
  @CsvSource({
    "74776f, 74776e, The payload",
    "' 0010 ', ' 0011 ', Size of the payload",
    "181e4001, 181e4002, header was changed"
  })
  void aChangedEntryNamesTheCause(String hex, String replacement, String cause) {
    assertSays(
        verify(vector((LEAF + BODY).replace(hex, replacement)), POLICY, SHOWN), FAILED, cause);
  }

  @Test
  void everyChangeOfOneCharacterIsRefusedWithAMessage() {
    assertEquals(List.of(), browser.executeScript(MUTATE, RECEIPT, POLICY));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      n1~     | n2~              | origin
      :1,     | :2,              | sequence
      1Z      | 2Z               | timestamp
      default | orders           | stream
      plain   | html             | mediaType
      {       | {"writer":"ada", | writer
      two     | ten              | payload
      """)
  void theReceiptMustBeOfTheEntryShown(String text, String replacement, String field) {
    assertSays(
        verify(RECEIPT, POLICY, SHOWN.replace(text, replacement)),
        FAILED,
        "Not the entry shown: the signed " + field);
  }

  @Test
  void aReceiptWithoutABodyProvesOnlyTheHeader() {
    assertSays(verify(vector(LEAF), POLICY, SHOWN), FAILED, "no body");
    assertSays(
        verify(vector(LEAF), POLICY, SHOWN.replace(",\"text\":\"two\"", "")),
        VERIFIED,
        "header is in the signed log");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      group g any a b;quorum g                 | Verified with
      group g 2 a b;quorum g                   | got a, want 2 of (a, b)
      group g any b;group h all a g;quorum h   | want 2 of (a, 1 of (b))
      group g 2 a a;quorum g                   | Line 4: a is already a member
      group g 0 b;quorum g                     | Line 4: threshold: got 0
      group a any b;quorum a                   | Line 4: The name a is already defined
      witness c WITNESS;group g 2 a c;quorum g | Line 4: c has the key of another
      log WITNESS;quorum a                     | not the Ed25519 key of a log
      quorum b;quorum none                     | Line 5: The quorum is already defined
      log WITNESS WITNESS;quorum a             | Line 4: policy: got
      quorum c                                 | Line 4: No earlier line defines c
      group g any a                            | no quorum line
      """)
  void aPolicyCountsEachWitnessOnce(String lines, String result) {
    VerifierKey absent = new VerifierKey("b", VerifierKey.Type.COSIGNATURE, OTHER.publicKey());
    String policy = "log " + LOG + ";witness a WITNESS;witness b " + absent + ";" + lines;
    String cosignedTwice = RECEIPT + RECEIPT.substring(RECEIPT.lastIndexOf('—'));
    assertSays(
        verify(cosignedTwice, policy.replace("WITNESS", WITNESS).replace(';', '\n'), SHOWN),
        result);
  }

  @ParameterizedTest
  @CsvSource({"n1, Too few witnesses", "n3, Verified with"})
  void aNodeIsNoWitnessOfItsOwnLog(String witness, String result) {
    VerifierKey key =
        new VerifierKey(
            "parley.example/shop/witness/" + witness,
            VerifierKey.Type.COSIGNATURE,
            OTHER.publicKey());
    NoteSignature line =
        new NoteSignature(
            key.name(), key.id(), OTHER.cosign(Receipt.parse(RECEIPT).note().text(), 1));
    assertSays(
        verify(
            RECEIPT + line.toString().strip() + "\n",
            POLICY.replace(WITNESS, key.toString()),
            SHOWN),
        result);
  }

  @Test
  void aNodeKeyCoversOnlyTheLogsOfThatNode() {
    Entry entry = entry("n10", 0, "text/plain", new byte[0]);
    assertSays(verifySigned(entry), FAILED, "Unknown key");
    assertSays(
        verify(signed(entry, "parley/n1~0000000000000001"), NODE_KEY.toString(), SHOWN),
        FAILED,
        "the entry’s origin n10~");
    assertSays(verifySigned(entry("n1", 1, "text/plain", new byte[0])), FAILED, "Index: got 0");
  }

  @Test
  void attributesAndEachKindOfPayloadAreCompared() {
    byte[] fields =
        new CanonicalWriter(1)
            .text("ada")
            .text("Zoë")
            .text(null)
            .text("till")
            .number(Long.MAX_VALUE)
            .bytes(null)
            .text("n1~0000000000000001/7")
            .toByteArray();
    byte[] prefix = ByteBuffer.allocate(16 + fields.length).put(16, fields).array();
    EntryBody body = new EntryBody(prefix, " [12345678901234567890,\n1.0]".getBytes(UTF_8));
    int partition =
        Math.floorMod(
            ByteBuffer.wrap(Hash.sha256("Zoë".getBytes(UTF_8)).bytes()).getInt(),
            EntryHeader.PARTITIONS);
    Hash identity = Identity.of("till", Long.MAX_VALUE).hash("orders");
    Entry json =
        new Entry(
            stamp("n1"),
            new EntryHeader(
                0,
                "application/json",
                body.payload().length,
                body.digest(),
                "orders",
                partition,
                identity),
            body);
    assertSays(
        verifySigned(json),
        VERIFIED,
        "n1, the log’s writer",
        "ada",
        "Zoë",
        "9223372036854775807",
        "0001/7");
    assertSays(
        verify(
            signed(json, "parley/" + json.origin()),
            NODE_KEY.toString(),
            shown(json).replace("7890,", "7891,")),
        FAILED,
        "payload differs");
    assertSays(verifyPayload("image/png", new byte[] {-1, 0}), VERIFIED);
    assertSays(verifyPayload("text/plain", new byte[0]), VERIFIED);
    assertSays(verifyPayload("application/json", "null".getBytes(UTF_8)), VERIFIED);
    assertSays(verifyPayload("text/plain", "\ufeffmarked".getBytes(UTF_8)), VERIFIED);
    assertSays(
        verifyPayload("text/plain;charset=ISO-8859-1", "Zoë".getBytes(ISO_8859_1)), VERIFIED);
    assertSays(
        verifyPayload("text/plain;charset=UTF-32", "Zoë".getBytes(Charset.forName("UTF-32"))),
        "Partly verified",
        "not confirmed");
  }

  @Test
  void aCustodianIsNotCalledTheWriter() {
    node.responses.put(
        "tlog",
        """
        {"items":[{"origin":"n1~0000000000000001","vkey":"%s","signer":"n3","role":"custodian"}]}
        """
            .formatted(LOG));
    assertSays(verify(RECEIPT, POLICY, SHOWN), VERIFIED, "n3 as custodian", "(says n9)");
  }

  @Test
  void whatCannotBeCheckedIsNotCalledAFailure() {
    assertSays(
        String.valueOf(browser.executeScript(VERIFY, POLICY, SHOWN)), "Not checked", "retry later");
    try {
      browser.executeScript(
          "crypto.subtle.importKey = async () => { throw new DOMException('', 'NotSupportedError'); }");
      assertSays(verify(RECEIPT, POLICY, SHOWN), "Not checked", "does not support Ed25519");
      names.lead("node.test:8080", node.port());
      browser.get("http://node.test:8080/blank.html");
      assertSays(verify(RECEIPT, POLICY, SHOWN), "Not checked", "only over HTTPS");
      assertEquals(
          0L,
          browser.executeScript("return document.querySelectorAll(':disabled').length"),
          "the download is offered");
    } finally {
      load();
    }
  }

  private static void load() {
    browser.get("http://127.0.0.1:" + node.port() + "/blank.html");
  }

  private static String verify(String receipt, String trust, String shown) {
    node.responses.put("receipt", receipt);
    return String.valueOf(browser.executeScript(VERIFY, trust, shown));
  }

  private static String verifySigned(Entry entry) {
    return verify(signed(entry, "parley/" + entry.origin()), NODE_KEY.toString(), shown(entry));
  }

  private static String verifyPayload(String mediaType, byte[] payload) {
    return verifySigned(entry("n1", 0, mediaType, payload));
  }

  private static void assertSays(String dialog, String... parts) {
    for (String part : parts) {
      assertTrue(dialog.contains(part), part + " in " + dialog);
    }
  }
}
