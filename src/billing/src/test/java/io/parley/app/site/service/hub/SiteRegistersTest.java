package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.ForbiddenException;
import io.parley.app.site.LinkException;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.Nonce;
import io.parley.app.site.proto.RegisterState;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.replica.RegisterCell;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How registers come down. */
class SiteRegistersTest {
  private final Company company = new Company(2);
  private final Member hq = company.entrance;
  private final Member shop = company.open("berlin");

  @Test
  void aLongListArrivesAndDeletionsDoAfterTheirTombstonesAreGone() {
    hq.write(
        batch ->
            IntStream.range(0, 2500)
                .forEach(i -> batch.put("price/" + i, "text/plain", new byte[] {'1'})));
    hq.put("secret", "1");
    company.run(5);
    assertEquals(hq.registers("price/"), shop.registers(""));

    company.offline.add("berlin");
    List.of("price/0", "price/999").forEach(hq::delete);
    hq.put("price/5", "2");
    company.advance(Duration.ofDays(90));
    company.run(5);
    assertEquals(Optional.empty(), hq.node.store.only(RegisterCell.KIND, "price/0"));
    List<String> written = new ArrayList<>();
    shop.observer =
        changes ->
            changes.put().stream()
                .filter(RegisterCell.class::isInstance)
                .forEach(cell -> written.add(cell.name()));
    company.offline.clear();
    company.settle();
    assertEquals(hq.registers("price/"), shop.registers(""));
    assertEquals(List.of("price/0", "price/5", "price/999"), written.stream().sorted().toList());
  }

  @Test
  void aNodeThatLagsDeletesNoPrice() {
    company.run(5);
    company.hq.network.split(List.of(Set.of("n1")));
    hq.put("price/tea", "1");
    company.run(3);
    company.entrance = company.hq.members.get(1);
    shop.restart();
    company.settle();
    assertEquals(Map.of("price/tea", "1"), shop.registers(""));
    assertEquals(LinkException.BEHIND, shop.link().failure().getType());

    company.hq.network.split(List.of());
    company.settle();
    assertEquals(LinkStatus.State.CONNECTED, shop.link().state());
  }

  @Test
  void aValueExpiresAtAShopThatIsOffline() {
    long end = company.hq.network.time() + TimeUnit.HOURS.toMicros(1);
    hq.write(batch -> batch.put("price/offer", "text/plain", new byte[] {'1'}, end));
    company.run(5);
    assertEquals(Set.of("price/offer"), shop.registers("").keySet());
    company.offline.add("berlin");
    company.advance(Duration.ofHours(2));
    company.run(2);
    assertEquals(Map.of(), shop.registers(""));
  }

  @Test
  void aShopsOwnRegistersAreNeverReplacedAndReceivedOnesCannotBeWritten() {
    shop.put("price/own", "1");
    hq.put("price/tea", "2");
    hq.node.append("catalog", null, null, "3");
    company.run(8);
    assertTrue(shop.link().failure().getMessage().contains("price/own"));
    assertEquals(Map.of("price/own", "1"), shop.registers(""));
    assertEquals(List.of("3"), shop.payloads("catalog"));

    shop.delete("price/own");
    company.settle();
    assertEquals(Map.of("price/tea", "2"), shop.registers(""));
    assertThrows(ForbiddenException.class, () -> shop.put("price/new", "0"));
    assertThrows(ForbiddenException.class, () -> shop.delete("price/tea"));
  }

  @Test
  void aPrefixThatIsAddedAgainReplacesItsOldCopiesButNotWhatTheShopWroteSince() {
    List.of("price/cake", "price/tea").forEach(name -> hq.put(name, "1"));
    company.run(5);
    Secret token = company.shops.get(0).token;
    hq.node.write(hq.sites().putting(token, "{\"up\":{\"streams\":[\"sales.berlin\"]}}"));
    company.settle();
    hq.delete("price/cake");
    hq.put("price/tea", "2");
    shop.put("price/own", "3");
    shop.restart();
    hq.node.write(hq.sites().putting(token, "{\"down\":{\"registers\":[\"price/\"]}}"));
    company.settle();
    assertTrue(shop.link().failure().getMessage().contains("price/own"));

    shop.delete("price/own");
    company.settle();
    assertEquals(Map.of("price/tea", "2"), shop.registers(""));
    assertEquals(LinkStatus.State.CONNECTED, shop.link().state());
  }

  @Test
  void aPollWaitsForWhatConcernsItsSiteAndEndsWithARevocation() {
    company.run(5);
    company.offline.add("berlin");
    Nonce nonce =
        new SharedRecords(shop.node.store, () -> 0).read("link/nonce", Nonce.parser()).all().get(0);
    Secret credential = company.shops.get(0).token.credential(nonce.getValue());
    byte[] request =
        DownRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setKnowsCorrections(true)
            .setRules(shop.link().rules())
            .setRegisters(RegisterState.getDefaultInstance())
            .setWait(true)
            .build()
            .toByteArray();
    Hub hub = hq.transfers.hub();

    CompletableFuture<byte[]> idle = hub.down(credential, request);
    hq.put("other", "1");
    hq.node.append("sales.paris", null, null, "1");
    company.run(15);
    assertFalse(idle.isDone());
    company.run(6);
    assertFalse(Wire.decode(DownResponse.parser(), idle.getNow(null), 0).hasPage());

    CompletableFuture<byte[]> priced = hub.down(credential, request);
    hq.put("price/tea", "1");
    company.run(1);
    assertEquals(
        1,
        Wire.decode(DownResponse.parser(), priced.getNow(null), 0).getRegisters().getItemsCount());
    hq.delete("price/tea");

    CompletableFuture<byte[]> revoked = hub.down(credential, request);
    assertFalse(revoked.isDone());
    hq.node.write(hq.sites().revoking("berlin"));
    company.run(1);
    assertTrue(revoked.isCompletedExceptionally());
  }
}
