package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Page;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.crdt.InvalidInputException;
import io.parley.entry.Original;
import io.parley.node.error.MergeConflictException;
import io.parley.tlog.Policy;
import io.parley.tlog.Receipt;
import io.parley.tlog.VerificationException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a site may do at headquarters, and for how long. */
class SiteAccessTest {
  private final Company company = new Company(2);
  private final Member hq = company.entrance;

  private static void assertFails(Member shop, String type, String part) {
    Failure failure = shop.link().failure();
    assertNotNull(failure);
    assertEquals(type, failure.getType(), failure.getMessage());
    assertTrue(failure.getMessage().contains(part), failure.getMessage());
  }

  @Test
  void aTokenWorksOnceAndIsStoredNowhere() {
    Secret token = hq.define("berlin", Company.RULES);
    assertEquals(SiteStatus.State.INVITED, company.status("berlin").state());
    Member shop = company.open("berlin", token, Duration.ZERO);
    company.run(5);
    Member thief = company.open("berlin", token, Duration.ZERO);
    thief.node.append("sales.berlin", null, null, "1");
    company.run(5);

    assertEquals(LinkStatus.State.CONNECTED, shop.link().state());
    assertFails(thief, "unauthenticated", "has been used");
    assertEquals(List.of(), hq.payloads("**"));
    assertThrows(LinkException.class, () -> hq.serve("up", token, new byte[0]));
    for (Member one : List.of(hq, shop)) {
      assertTrue(
          one.dump().stream()
              .flatMap(changes -> changes.put().stream())
              .noneMatch(cell -> new String(cell.content(), UTF_8).contains(token.random())));
    }
  }

  @Test
  void noConcurrentChangeUndoesARevocation() {
    Member shop = company.open("berlin");
    company.run(5);
    Member other = company.hq.members.get(1);
    company.hq.network.split(List.of(Set.of("n1")));
    hq.node.write(hq.sites().revoking("berlin"));
    other.define("berlin", "{'up':{'streams':'sales.*'}}");
    other.node.write(other.sites().replacing(other.sites().newToken("berlin")));
    shop.node.append("sales.berlin", null, null, "1");
    company.run(5);
    assertFails(shop, "unauthenticated", "is revoked");

    company.hq.network.split(List.of());
    company.hq.network.settle();
    assertEquals(SiteStatus.State.REVOKED, other.sites().status("berlin").state());
    assertEquals(List.of(), other.payloads("**"));
    assertEquals(1, shop.link().lag().entries());
  }

  @Test
  void aReplacementKeepsTheNameAndEachShopsKeyProvesItsOwnSales() {
    Member broken = company.open("berlin");
    broken.node.append("sales.berlin", "ann", "a", "1");
    company.run(5);
    Secret token = hq.sites().newToken("berlin");
    hq.node.write(hq.sites().replacing(token));
    broken.node.append("sales.berlin", null, null, "2");
    Member fresh = company.open("berlin", token, Duration.ZERO);
    fresh.node.append("sales.berlin", "ann", "a", "1");
    fresh.node.append("sales.berlin", null, null, "3");
    company.run(8);

    assertEquals(List.of("1", "3"), hq.payloads("**"));
    assertFails(broken, "unauthenticated", "was replaced");
    List<Receipt> receipts =
        hq.feed("**").stream()
            .map(copy -> Receipt.parse(Original.of(copy).orElseThrow().receipt(true).toString()))
            .toList();
    assertEquals("a", receipts.get(0).verify(policy(broken)).id());
    assertEquals("3", new String(receipts.get(1).verify(policy(fresh)).payload(), UTF_8));
    assertThrows(VerificationException.class, () -> receipts.get(1).verify(policy(broken)));
    assertEquals(2, hq.sites().keys("berlin").size());
  }

  private static Policy policy(Member shop) {
    return Policy.of(shop.node.local.heads().current("n1").orElseThrow().log());
  }

  @Test
  void anotherKeyIsRefusedUntilANewTokenIsIssued() {
    Member shop = company.open("berlin");
    company.run(5);
    LinkedCluster cluster = company.shops.get(0);

    cluster.keys++;
    shop.restore(shop.dump());
    shop.node.append("sales.berlin", null, null, "1");
    company.settle();
    assertFails(shop, "forbidden", "is pinned");
    assertEquals(SiteStatus.State.FAILING, company.status("berlin").state());

    cluster.token = hq.sites().newToken("berlin");
    hq.node.write(hq.sites().replacing(cluster.token));
    company.settle();
    assertEquals(List.of("1"), hq.payloads("**"));
  }

  private Member tamperWith(UnaryOperator<Page.Builder> change) {
    Member shop = company.open("berlin");
    shop.node.append("sales.berlin", null, null, "1");
    company.tamper =
        request ->
            request.getPage().getItemsCount() == 0
                ? request
                : request.toBuilder().setPage(change.apply(request.getPage().toBuilder())).build();
    company.run(6);
    assertEquals(List.of(), hq.payloads("**"));
    return shop;
  }

  @Test
  void aChangedEntryIsRefusedAndNotSkipped() {
    Member shop =
        tamperWith(
            page ->
                page.setItems(
                    0, page.getItems(0).toBuilder().setPayload(ByteString.copyFromUtf8("9"))));
    assertFails(shop, "invalid-request", "not in its signed log");
    company.tamper = request -> request;
    company.settle();
    assertEquals(List.of("1"), hq.payloads("**"));
  }

  @Test
  void aWrongSignatureIsRefused() {
    assertFails(
        tamperWith(page -> page.setHeads(0, page.getHeads(0).toBuilder().setSize(2))),
        "invalid-request",
        "wrong signature");
  }

  @Test
  void aSiteWritesAndReadsOnlyItsOwnStreams() {
    Member shop =
        company.open("berlin", hq.define("berlin", "{'up':{'streams':'sales.*'}}"), Duration.ZERO);
    company.run(8);
    shop.node.append("sales.paris", null, null, "1");
    shop.node.append("private", null, null, "2");
    hq.node.append("catalog", null, null, "3");
    hq.put("price/tea", "4");
    hq.define("berlin", "{'up':{'streams':'sales.{site}'}}");
    company.tamper =
        request ->
            request.hasPage()
                ? request.toBuilder()
                    .setPage(request.getPage().toBuilder().setPatterns(0, "sales.berlin"))
                    .build()
                : request;
    company.run(1);

    assertFails(shop, "forbidden", "sales.paris");
    company.settle();
    assertEquals(List.of("3"), hq.payloads("**"));
    assertEquals(List.of("1", "2"), shop.payloads("**"));
    assertEquals(Map.of(), shop.registers(""));
  }

  @Test
  void aQuotaDelaysEntriesUntilTheNextDay() {
    Member shop =
        company.open(
            "berlin",
            hq.define("berlin", "{'up':{'streams':'s'},'quota':{'bytesPerDay':10}}"),
            Duration.ZERO);
    shop.node.append("s", null, null, "1");
    company.run(5);
    shop.node.append("s", null, null, "2");
    company.settle();
    assertFails(shop, "too-many-requests", "quota is 10");
    assertEquals(
        1, company.status("berlin").report().getWaiting(), "what a refused page holds still waits");
    assertEquals(List.of("1"), hq.payloads("s"));

    company.advance(Duration.ofDays(1));
    company.run(8);
    assertEquals(List.of("1", "2"), hq.payloads("s"));
  }

  @Test
  void aSiteOfAnotherVersionIsToldSo() {
    Member shop = company.open("berlin");
    company.tamper = request -> request.toBuilder().setVersion(3).build();
    company.run(5);
    assertFails(shop, "invalid-request", "Upgrade headquarters");
  }

  @Test
  void aTemplateInUseStays() {
    hq.node.write(hq.sites().puttingTemplate("shop", Company.RULES.replace('\'', '"')));
    hq.define("berlin", "{'template':'shop'}");
    assertThrows(MergeConflictException.class, () -> hq.sites().deletingTemplate("shop"));
    assertEquals(
        List.of("sales.berlin", "shared"), company.status("berlin").site().rules().getUpList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{}|nothing to send",
        "{'template':'none'}|template: got",
        "{'template':'shop','up':{}}|no other field",
        "{'up':['sales']}|up: got",
        "{'up':{'stream':'a'}}|up.stream",
        "{'up':{'streams':'a','erasures':'no'}}|up.erasures: got",
        "{'up':{'streams':'a..b'}}|up.streams: got",
        "{'up':{'streams':'_statements.v'}}|no stream of statements",
        "{'down':{'registers':''}}|down.registers: got",
        "{'down':{'registers':'price/*'}}|down.registers: got",
        "{'down':{'registers':'price/{site}'}}|a separator",
        "{'down':{'streams':'a'},'quota':{'bytesPerDay':0}}|quota.bytesPerDay: got"
      })
  void aWrongDefinitionNamesItsCause(String json, String part) {
    String message =
        assertThrows(InvalidInputException.class, () -> hq.define("berlin", json)).getMessage();
    assertTrue(message.contains(part), message);
  }
}
