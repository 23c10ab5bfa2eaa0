package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.correction.service.Change;
import io.parley.app.correction.service.EventName;
import io.parley.app.site.service.link.Link;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.text.internal.Warning;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shop learns how often headquarters has corrected its sales. */
class HqCorrectionsTest {
  private static final String STREAM = "sales.berlin";

  private Company company;
  private Cluster berlin;

  @BeforeEach
  void open() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(1, 2, 2, false, false, Set.of()), one -> {});
    berlin = company.shops.get(0);
    for (String key : List.of("ann", "bob", "cy", "di")) {
      EntryAttributes attributes = new EntryAttributes(key, null, null);
      NewEntry sale = new NewEntry(STREAM, "text/plain", new byte[1], attributes);
      berlin.first().change(batch -> batch.append(sale));
    }
    company.rest();
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  @Test
  void voidsOnBothSidesOfASplitCountOnceAndOnlyForTheirShop() {
    cancel(berlin.first(), "di");
    company.rest();
    assertEquals(0, link(berlin).status().hqCorrections().count());
    assertEquals(List.of(), warnings(berlin));

    Server apart = company.hq.nodes().get(1);
    company.hq.isolate(apart.id);
    cancel(company.hq.first(), "ann", "bob", "ann", "di");
    cancel(apart, "cy");
    company.rest();
    company.run(20);
    berlin.restart(berlin.first());
    assertEquals(3, link(berlin).status().hqCorrections().count());
    company.run(2);
    assertEquals(List.of("site-entries-corrected"), warnings(berlin));
    assertEquals(0, link(company.shops.get(1)).status().hqCorrections().count());

    company.clock.pass(Duration.ofDays(31));
    company.rest();
    assertEquals(List.of(), warnings(berlin));
    assertEquals(3, link(berlin).status().hqCorrections().count());
  }

  private static Link link(Cluster shop) {
    return shop.first().transfers.link().orElseThrow();
  }

  private static List<String> warnings(Cluster shop) {
    return link(shop).warnings().stream().map(Warning::code).toList();
  }

  private static void cancel(Server node, String... keys) {
    List<Change> changes =
        List.of(keys).stream()
            .map(key -> sale(node, key))
            .map(sale -> new EventName.ByPlace(sale.origin(), sale.sequence()))
            .map(place -> new Change(place, "cancelled", false, null, null))
            .toList();
    node.commit(node.apps.corrections().correcting(STREAM, changes, "clerk", 0));
  }

  private static Entry sale(Server node, String key) {
    return NodeLog.all(node).stream()
        .flatMap(log -> log.entries().stream())
        .filter(one -> one.mediaType().equals("text/plain") && key.equals(one.attributes().key()))
        .findFirst()
        .orElseThrow();
  }
}
