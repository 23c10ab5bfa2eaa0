package io.parley.app.site.service.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.access.ForbiddenException;
import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.view.Correction;
import io.parley.node.retention.PolicyChange;
import io.parley.node.state.PartRefusedException;
import io.parley.node.state.Value;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.IdWindow;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How corrections cross a link. */
class SiteCorrectionsTest {
  private static final String ALLOWED =
      Company.RULES.replace("'up':{", "'up':{'corrections':true,");
  private static final String VIEW =
      "{'streams':['sales.*','shared','catalog'],'values':{'n':{'sum':'/n'}}}";

  private final Company company = new Company(1);
  private final Member hq = company.entrance;
  private final Member berlin = company.open("berlin", hq.define("berlin", ALLOWED), Duration.ZERO);
  private final Member paris = company.open("paris");

  private static Entry sell(Member at, String stream, String id, int amount) {
    return at.node.append(stream, "ann", id, "{\"n\":" + amount + "}");
  }

  /** Corrects as a user does. A null amount voids. */
  private static Entry correct(Member at, Entry event, String key, Integer amount) {
    Change change =
        new Change(
            new EventName.ByPlace(event.origin(), event.sequence()),
            "typo",
            false,
            key,
            amount == null
                ? null
                : type -> new Value(type, ("{\"n\":" + amount + "}").getBytes(UTF_8)));
    return at.node
        .write(at.node.apps.corrections().correcting(event.stream(), List.of(change), "ann", 0))
        .get(0)
        .entry();
  }

  /** The amounts that count, in a view that is built from the log as it is now. */
  private static List<String> amounts(Member at) {
    String name = "v" + at.node.views.all().size();
    at.node.define(name, VIEW);
    at.node.finishViews();
    var all = at.node.parser(name, "").selection(EntryFilter.ALL);
    return at
        .node
        .views
        .get(name)
        .read(false, reader -> reader.search(all, null, 100))
        .value()
        .items()
        .stream()
        .map(row -> row.reading().values().get(0).get(0))
        .sorted()
        .toList();
  }

  private static Entry copyAt(Member at, String stream) {
    return at.feed(stream).get(0);
  }

  private static String refusal(Member at, Entry event) {
    Throwable cause =
        assertThrows(PartRefusedException.class, () -> correct(at, event, "ann", 9)).getCause();
    return assertInstanceOf(ForbiddenException.class, cause).getMessage();
  }

  @Test
  void aShopsCorrectionsReachHeadquartersAndTheOtherShops() {
    Entry named = sell(berlin, "shared", "a", 1);
    Entry plain = sell(berlin, "shared", null, 2);
    sell(paris, "shared", "a", 3);
    company.run(8);
    for (int amount : List.of(10, 20, 10)) {
      correct(berlin, named, "ann", amount);
      company.run(3);
    }
    correct(berlin, plain, "ann", null);
    company.run(8);
    for (Member at : List.of(berlin, hq, paris)) {
      assertEquals(List.of("10", "3"), amounts(at));
    }
    assertEquals(0, company.status("berlin").received().getConflicts());
    assertEquals(6, company.status("berlin").received().getEntries());
  }

  @ParameterizedTest
  @ValueSource(ints = {910, 20})
  void aRestoredShopReportsItsLossAndCanStillCorrect(int amount) {
    Entry sale = sell(berlin, "shared", "a", 910);
    company.run(8);
    var backup = berlin.dump();
    correct(berlin, sale, "ann", 19);
    sell(berlin, "shared", "b", 300);
    company.run(8);
    berlin.restore(backup);
    company.run(8);
    hq.node.write(hq.sites().resyncing("berlin"));
    correct(berlin, sell(berlin, "shared", "b", 300), "ann", null);
    correct(berlin, sale, "ann", amount);
    company.run(8);
    berlin.restart();
    company.run(8);
    assertTrue(berlin.link().lost().getLatest() > sale.timestamp());
    assertEquals(berlin.link().lost(), company.status("berlin").report().getLost());
    assertEquals(List.of("" + amount), amounts(hq));
  }

  @Test
  void thoseOfHeadquartersGoDownButNotToTheShopOfTheOriginal() {
    Entry own = sell(hq, "catalog", null, 1);
    sell(berlin, "shared", "a", 2);
    company.run(8);
    correct(hq, own, "ann", 10);
    correct(hq, copyAt(hq, "shared"), "ann", 20);
    company.run(8);
    assertEquals(List.of("10", "20"), amounts(hq));
    assertEquals(List.of("10", "20"), amounts(paris));
    assertEquals(List.of("10", "2"), amounts(berlin));
  }

  @Test
  void aShopCorrectsOnlyWhatItMay() {
    Entry sale = sell(paris, "sales.paris", "a", 1);
    sell(hq, "catalog", null, 2);
    company.run(8);
    assertTrue(refusal(paris, sale).contains("up.corrections"));
    assertTrue(refusal(berlin, copyAt(berlin, "catalog")).contains("came from headquarters"));
    correct(paris, sell(paris, "local", "a", 5), "ann", 6);
  }

  @Test
  void headquartersRefusesACorrectionUntilTheSiteHasTheRight() {
    Entry sale = sell(paris, "sales.paris", "a", 1);
    hq.define("paris", ALLOWED);
    company.run(20);
    hq.define("paris", Company.RULES);
    Entry correction = correct(paris, sale, "ann", 2);
    company.run(8);
    String message = company.status("paris").report().getFailure().getMessage();
    assertEquals(Optional.of(RefusedEntry.name(correction)), RefusedEntry.in(message));
    assertTrue(message.contains("up.corrections"), message);
    assertEquals(List.of("1"), amounts(hq));
    hq.define("paris", ALLOWED);
    company.run(20);
    assertEquals(List.of("2"), amounts(hq));
  }

  private void allow(boolean correctable) {
    hq.node.write(
        hq.node
            .data
            .retention()
            .policies()
            .changing(
                new PolicyChange(
                    "sales.*", PolicyChange.Limits.UNCHANGED, same -> same, correctable),
                present -> {}));
  }

  @Test
  void aStreamThatForbidsCorrectionsAtHeadquartersForbidsThemAtTheShop() {
    Entry sale = sell(berlin, "sales.berlin", "a", 1);
    company.run(8);
    allow(false);
    correct(berlin, sale, "ann", 2);
    company.run(8);
    assertTrue(berlin.link().failure().getMessage().contains("headquarters forbids"));
    assertTrue(refusal(berlin, sale).contains("forbids its corrections"));
    assertEquals(List.of("1"), amounts(hq));
    allow(true);
    company.run(20);
    correct(berlin, sale, "ann", 3);
    company.run(3);
    assertEquals(List.of("3"), amounts(hq));
  }

  @Test
  void theLastCorrectionOfASplitShopWinsEverywhere() {
    LinkedCluster shop = company.shops.get(0);
    shop.members.add(shop.new Member("n2"));
    shop.network.settle();
    company.hq.network.advanceTo(shop.network.time());
    company.shops.get(1).network.advanceTo(shop.network.time());
    Entry sale = sell(berlin, "shared", "a", 1);
    company.run(8);
    Member sender = berlin.link().node().equals("n1") ? berlin : shop.members.get(1);
    Member other = shop.members.get(sender.equals(berlin) ? 1 : 0);
    // The node that is cut off must not reach headquarters either.
    other.transfers.stop();
    shop.network.split(List.of(Set.of("n1")));
    correct(other, sale, "ann", 2);
    correct(sender, sale, "ann", 3);
    company.run(4);
    assertEquals(List.of("3"), amounts(hq));
    shop.network.split(List.of());
    company.run(10);
    assertEquals(4, company.status("berlin").received().getEntries());
    for (Member at : List.of(berlin, hq, paris)) {
      assertEquals(List.of("3"), amounts(at));
    }
  }

  @Test
  void anOrdinaryEntryCannotPassForACorrection() {
    Entry sale = sell(berlin, "sales.berlin", "a", 1);
    String type = Correction.of(sale, IdWindow.EMPTY).mediaType();
    berlin.write(
        batch ->
            batch.append(
                new NewEntry(
                    "sales.berlin", type, new byte[1], new EntryAttributes(null, null, "till"))));
    company.run(8);
    assertTrue(berlin.link().failure().getMessage().contains("was not written as one"));
  }

  @Test
  void anErasedCorrectionVoidsWhereverItWasErased() {
    Entry unsent = sell(berlin, "shared", "a", 1);
    Entry covered = sell(berlin, "shared", "b", 2);
    Entry sent = sell(berlin, "shared", "c", 3);
    Entry again = sell(berlin, "shared", "d", 4);
    company.run(8);
    Entry copied = correct(berlin, sent, "ann", 30);
    company.run(8);
    company.offline.add("berlin");
    berlin.node.eraseAlone(correct(berlin, unsent, "ann", 10));
    Entry replaced = correct(berlin, again, "ann", 40);
    correct(berlin, again, "ann", 41);
    berlin.node.eraseAlone(replaced);
    berlin.node.eraseAlone(copied);
    correct(berlin, covered, "bob", 20);
    company.run(2);
    hq.node.erase("bob");
    company.offline.clear();
    company.run(30);
    for (Member at : List.of(berlin, hq, paris)) {
      assertEquals(List.of("41"), amounts(at));
    }
    assertEquals(List.of(), hq.shortfalls("shared"));
  }

  @Test
  void anEntrysErasureAtHeadquartersTakesAReplacementThatWasStillOnItsWay() {
    Entry sale = sell(berlin, "shared", "a", 1);
    sell(berlin, "shared", "b", 2);
    company.run(8);
    company.offline.add("berlin");
    correct(berlin, sale, "ann", 10);
    company.run(2);
    hq.erase(copyAt(hq, "shared"));
    company.offline.clear();
    company.run(30);
    var retention = berlin.node.data.retention();
    retention
        .erasures()
        .forEach(one -> retention.eraseLateCopies(one, berlin.node.state().version()));
    company.run(30);
    for (Member at : List.of(berlin, hq, paris)) {
      assertEquals(List.of("2"), amounts(at));
    }
  }
}
