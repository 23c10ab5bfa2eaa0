package io.parley.api.tlog;

import static io.parley.api.tlog.SigningNode.assertRefused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.Caller;
import io.parley.access.RightsFormat;
import io.parley.access.Role;
import io.parley.api.log.EntryJson;
import io.parley.api.problem.Problems;
import io.parley.api.text.Json;
import io.parley.api.tlog.ReceiptRequest.Query;
import io.parley.app.site.Proofs;
import io.parley.app.site.SiteCopy;
import io.parley.app.site.proto.Page;
import io.parley.head.Head;
import io.parley.head.HeadSignature;
import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;
import io.parley.replica.NewEntry;
import io.parley.tlog.Policy;
import io.parley.tlog.ProvedEntry;
import io.parley.tlog.Receipt;
import io.parley.tlog.VerificationException;
import io.parley.tlog.VerifierKey;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OriginalReceiptTest {
  private static final Query ORIGINAL = new Query(null, null, null, "original");
  private static final int COPY = 300;

  private final SigningNode hq = new SigningNode();
  private final Entry sale;
  private final Entry copy;
  private final Policy shopsKey;
  private Caller caller = new Caller("bob", Set.of(Role.READER), () -> true);

  /** The shop's node has the same name as that of headquarters, and another key. */
  OriginalReceiptTest() {
    SigningNode shop = new SigningNode();
    EntryAttributes attributes = new EntryAttributes("k", Identity.of("sale-1"), "till");
    sale =
        shop.node.write(
            batch ->
                batch.append(
                    new NewEntry("sales", "text/plain", "tea".getBytes(UTF_8), attributes)));
    Head unsigned = new Head(shop.origin, 301, shop.tiles.tree(shop.origin, 301).root(), List.of());
    Head head = SigningNode.keysOf("n1", 1).sign(unsigned, HeadSignature.Role.WRITER, 0);
    Page.Builder page = Page.newBuilder();
    Proofs.add(page, List.of(sale), origin -> head, shop.tiles);
    shopsKey = Policy.of(VerifierKey.parse(Proofs.signer(page.getHeads(0)).getVkey()));
    NewEntry received = SiteCopy.of(Proofs.verify(page.build()).get(0), "berlin", 0);
    copy = hq.node.write(batch -> batch.append(received));
  }

  private ReceiptRequest request(long sequence, Query query) {
    return new ReceiptRequest(
        hq.logs, caller, hq.origin.toString(), Long.toString(sequence), query);
  }

  private Receipt receipt(Query query) {
    return Receipt.parse(new String(request(COPY, query).read(), UTF_8));
  }

  @Test
  void itVerifiesWithOnlyTheShopsKeyBeforeHeadquartersHasSigned() {
    assertEquals(Duration.ZERO, request(COPY, ORIGINAL).timeout());
    ProvedEntry proved = receipt(ORIGINAL).verify(shopsKey);
    assertEquals("tea", new String(proved.payload(), UTF_8));
    assertEquals("till", proved.writer());
    assertEquals("sale-1", proved.id());
    assertEquals(sale.timestamp(), proved.leaf().timestamp());
    assertThrows(VerificationException.class, () -> receipt(ORIGINAL).verify(hq.policy("none")));
  }

  @Test
  void theCopyAlsoHasAReceiptOfItsOwn() {
    hq.publish(hq.head(301, "n1"));
    assertEquals(
        "site:berlin", receipt(new Query(null, null, null)).verify(hq.policy("none")).writer());
  }

  @Test
  void theFeedShowsTheOriginalsWriterAndId() {
    String json = new String(EntryJson.of(copy, false, Json.object()), UTF_8);
    assertTrue(json.contains("\"writer\":\"till\",\"id\":\"sale-1\"}"), json);
  }

  @Test
  void anAuditorGetsNoBodyAndNeedsTheRightToTheStream() {
    caller = new Caller("bob", Set.of(Role.AUDITOR), () -> true);
    assertNull(receipt(ORIGINAL).verify(shopsKey).payload());
    assertNull(receipt(ORIGINAL).verify(shopsKey).writer());
    caller =
        new Caller("bob", Set.of(Role.READER), RightsFormat.parse("readStreams=other"), () -> true);
    assertRefused("forbidden", "may not read", () -> receipt(ORIGINAL));
  }

  @Test
  void itNeedsACopyWithABody() {
    assertEquals(
        400,
        Problems.of(assertThrows(RuntimeException.class, () -> request(7, ORIGINAL).read()))
            .status());
    assertRefused(
        "invalid-request", "want original", () -> receipt(new Query(null, null, null, "copy")));
    assertRefused(
        "invalid-request",
        "witnesses: got 1",
        () -> receipt(new Query("1", null, null, "original")));
    hq.dropBody(COPY, new Absence(Absence.Cause.EXPIRED, 1, null));
    assertRefused("expired", "has no payload", () -> receipt(ORIGINAL));
  }
}
