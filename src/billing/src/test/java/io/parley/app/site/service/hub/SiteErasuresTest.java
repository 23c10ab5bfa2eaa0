package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.transfer.Received;
import io.parley.replica.CellKinds;
import io.parley.replica.Entry;
import io.parley.replica.RetentionLimits;
import io.parley.retention.ErasureForbiddenException;
import io.parley.retention.StreamPolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which way erasures go. */
class SiteErasuresTest {
  private final Company company = new Company(2);
  private final Member hq = company.entrance;
  private final Member berlin = company.open("berlin");
  private final Member paris = company.open("paris");

  private static void erase(Member at, String payload) {
    Entry entry =
        at.feed("**").stream()
            .filter(one -> LinkedCluster.text(one).equals(payload))
            .findFirst()
            .orElseThrow();
    at.erase(entry);
  }

  private static void lock(Member at, String stream) {
    at.write(new StreamPolicy(stream, RetentionLimits.NONE, RetentionLimits.NONE, false)::write);
  }

  private List<List<String>> everywhere() {
    return Stream.of(hq, berlin, paris)
        .map(one -> one.payloads("**").stream().sorted().toList())
        .toList();
  }

  @Test
  void anErasureReachesASiteThatReturnsAndItsUnsentEntriesNeverArrive() {
    berlin.node.append("sales.berlin", "ann", null, "1");
    company.run(8);
    company.offline.add("berlin");
    berlin.node.append("sales.berlin", "ann", null, "2");
    berlin.node.append("local", "ann", null, "3");
    company.run(2);
    hq.node.erase("ann");
    company.run(10);
    berlin.node.append("sales.berlin", "ann", null, "4");
    assertEquals(1, company.status("berlin").unconfirmedErasures());
    assertEquals(0, company.status("paris").unconfirmedErasures());

    company.advance(Duration.ofDays(90));
    company.offline.clear();
    company.settle();
    assertEquals(List.of(List.of("4"), List.of("4"), List.of()), everywhere());
    assertEquals(0, company.status("berlin").unconfirmedErasures());
    assertEquals(1, berlin.node.data.retention().erasures().size());
    assertEquals(1, hq.node.data.retention().erasures().size(), "it does not come back");
  }

  @Test
  void rowsWithoutTheKeyGoAtBothEndsWhenASiteReturns() {
    // Only headquarters can tell whose the sales are, and only the shop has the notes.
    hq.node.define("v", "{'streams':'sales.*','key':'/who'}");
    berlin.node.define("v", "{'streams':'local','key':'/who'}");
    company.run(8);
    company.offline.add("berlin");
    berlin.node.append("sales.berlin", null, null, "{'who':'ann'}");
    berlin.node.append("sales.berlin", null, null, "{'who':'bob'}");
    berlin.node.append("local", null, null, "{'who':'ann'}");
    company.run(2);
    hq.node.erase("ann");
    company.run(10);
    berlin.node.append("sales.berlin", null, null, "{'who':'ann','new':1}");

    company.offline.clear();
    company.settle();
    for (var one : List.of(hq, berlin)) {
      var _ = one.node.apps.components().work().get("late rows").getAsBoolean();
    }
    company.settle();
    List<String> left = List.of("{\"who\":\"ann\",\"new\":1}", "{\"who\":\"bob\"}");
    assertEquals(List.of(left, left, List.of()), everywhere());
  }

  @Test
  void aCopyThatAnotherNodeTookMeanwhileIsErased() {
    company.run(8);
    company.hq.network.split(List.of(Set.of("n1")));
    berlin.node.append("sales.berlin", "ann", null, "1");
    company.hq.advance(Duration.ofSeconds(1));
    company.hq.members.get(1).node.erase("ann");
    company.run(3);
    company.offline.add("berlin");
    company.hq.network.split(List.of());
    company.run(8);
    assertEquals(List.of("1"), hq.payloads("**"));
    hq.eraseLateCopies();
    assertEquals(List.of(), hq.payloads("**"));
  }

  @Test
  void aKeyGoesFromACopyThatHeadquartersHasPassedOnMeanwhile() {
    company.run(8);
    company.hq.network.split(List.of(Set.of("n1")));
    berlin.node.append("shared", "ann", null, "1");
    company.hq.advance(Duration.ofSeconds(1));
    company.hq.members.get(1).node.erase("ann");
    company.run(8);
    assertEquals(List.of("1"), paris.payloads("**"));

    // Headquarters names no copy, as if it had expired there.
    company.hq.network.split(List.of());
    company.run(8);
    paris.eraseLateCopies();
    assertEquals(List.of(), paris.payloads("**"));
  }

  @Test
  void anEntrysErasureAtHeadquartersReachesItsOriginalAndItsOtherCopies() {
    berlin.node.append("shared", null, "a", "1");
    berlin.node.append("shared", null, "a", "22");
    hq.node.append("catalog", null, null, "3");
    hq.node.append("catalog", null, null, "4");
    company.run(8);
    erase(hq, "1");
    erase(hq, "3");
    company.run(12);
    assertEquals(Collections.nCopies(3, List.of("22", "4")), everywhere());
    assertTrue(
        paris.node.data.retention().erasures().stream()
            .noneMatch(one -> one.reason().contains("private")));
  }

  @Test
  void anEntrysErasureAtHeadquartersReachesTheEqualEntriesThatASiteHasYetToSend() {
    berlin.node.append("sales.berlin", null, "a", "1");
    company.run(8);
    company.offline.add("berlin");
    Entry again = berlin.node.append("sales.berlin", null, "a", "1");
    berlin.node.append("sales.berlin", null, "a", "22");
    company.run(8);
    assertEquals(1, again.sequence(), "it is stored twice");
    erase(hq, "1");
    company.run(8);
    assertEquals(1, keptContents());

    company.offline.clear();
    company.settle();
    company.run(8);
    assertEquals(List.of(List.of("22"), List.of("22"), List.of()), everywhere());
    assertEquals(2, berlin.node.data.retention().erasures().size());
    assertEquals(0, keptContents());
  }

  private long keptContents() {
    var records = CellKinds.records();
    return hq.node.store.all(records.kind()).stream()
        .filter(one -> one.name().startsWith("content/") && records.value(one).length > 0)
        .count();
  }

  @Test
  void aSitesErasureReachesOnlyItsOwnCopies() {
    berlin.node.append("sales.berlin", "ann", null, "1");
    berlin.node.append("shared", null, null, "2");
    paris.node.append("shared", "ann", null, "3");
    hq.node.append("catalog", "ann", null, "4");
    hq.node.append("catalog", null, null, "5");
    company.run(8);
    erase(berlin, "2");
    erase(berlin, "5");
    berlin.node.erase("ann");
    berlin.node.append("sales.berlin", "ann", null, "6");
    company.run(12);
    assertEquals(
        List.of(List.of("3", "4", "5", "6"), List.of("6"), List.of("3", "4", "5")), everywhere());
  }

  @Test
  void aSenderRepeatsItsErasuresWhenTheirMarkIsCleared() {
    berlin.node.append("sales.berlin", "ann", null, "1");
    company.run(8);
    berlin.node.erase("ann");
    berlin.node.append("sales.berlin", "ann", null, "2");
    company.run(12);
    var before = company.status("berlin").received();
    hq.write(
        batch ->
            Received.store(
                batch,
                "berlin",
                before.toBuilder().setErasuresRepeated(true).clearErased().build()));
    company.settle();
    assertTrue(before.hasErased());
    assertEquals(before.getErased(), company.status("berlin").received().getErased());
    assertEquals(List.of("2"), hq.payloads("**"));
  }

  @Test
  void aLockAtEitherEndKeepsItsEntriesAndIsReported() {
    lock(paris, "sales.*");
    berlin.node.append("sales.berlin", "ann", null, "1");
    berlin.node.append("sales.berlin", "bob", null, "2");
    paris.node.append("sales.paris", "bob", null, "3");
    company.run(8);
    // Berlin erases before it hears of the lock.
    lock(hq, "sales.berlin");
    berlin.node.erase("ann");
    hq.node.erase("bob");
    company.settle();
    assertEquals(List.of(List.of("1", "2"), List.of("2"), List.of("3")), everywhere());
    assertEquals(1, company.status("berlin").received().getSpared());
    assertEquals(1, company.status("paris").report().getSpared());
  }

  @Test
  void aLockReachesTheSitesThatSendToItsStreamsButOvertakesNoErasure() {
    company.run(8);
    company.offline.add("berlin");
    berlin.node.append("sales.berlin", "ann", null, "1");
    company.run(2);
    hq.node.erase("ann");
    lock(hq, "sales.*");
    company.run(2);
    company.offline.clear();
    company.settle();
    assertEquals(List.of(), berlin.payloads("**"));

    Entry sale = berlin.node.append("sales.berlin", null, null, "2");
    assertThrows(ErasureForbiddenException.class, () -> berlin.erase(sale));
    berlin.erase(berlin.node.append("sales.drafts", null, null, "3"));
    assertEquals(List.of("2"), berlin.payloads("**"));
  }

  @Test
  void aRuleKeepsASitesErasuresFromTheCopiesAndHeadquartersCanStillErase() {
    hq.define("berlin", "{'up':{'streams':'sales.{site}','erasures':false}}");
    berlin.node.append("sales.berlin", "ann", null, "1");
    berlin.node.append("sales.berlin", "bob", null, "2");
    paris.node.append("sales.paris", "cy", null, "3");
    company.run(8);
    erase(berlin, "1");
    berlin.node.erase("ann");
    paris.node.erase("cy");
    hq.node.erase("bob");
    company.settle();
    assertEquals(List.of(List.of("1"), List.of(), List.of()), everywhere());
    assertEquals(1, company.status("berlin").received().getSpared());
    assertEquals(
        List.of(0L, 1L),
        List.of(company.status("berlin").takenBack(), company.status("paris").takenBack()));
    assertEquals(List.of(), hq.shortfalls("**"), "all three have arrived");
  }

  @Test
  void anIdThatIsUsedAgainArrivesAlthoughItsFirstCopyIsErased() {
    lock(berlin, "sales.berlin");
    berlin.node.append("sales.berlin", null, "1001", "10");
    company.run(8);
    erase(hq, "10");
    company.run(8);
    // Headquarters still knows the id, and the header of its copy fits this sale.
    berlin.node.append("sales.berlin", null, "1001", "50");
    company.run(8);
    assertEquals(List.of("50"), hq.payloads("**"));
  }
}
