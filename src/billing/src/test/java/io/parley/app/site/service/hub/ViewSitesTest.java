package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.access.Rights;
import io.parley.access.Scope;
import io.parley.app.site.http.ViewSites;
import io.parley.app.view.http.ViewType;
import io.parley.app.view.query.Slice;
import io.parley.replica.EntryFilter;
import io.parley.replica.StreamPattern;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Which sites the policy of a view names, and to whom. */
@NullMarked
class ViewSitesTest {
  private final SampleShops shops = new SampleShops("berlin", "paris");

  ViewSitesTest() {
    shops.sell("berlin", SampleShops.entry("acme", "1", 1));
    shops.sell("paris", SampleShops.entry("zeta", "1", 2));
  }

  private Set<String> forLink(List<String> keys, String... sites) {
    Scope scope = new Scope(List.of("usage"), keys, List.of(sites), Instant.MAX);
    ViewSites senders = shops.viewSites();
    ViewType type =
        new ViewType(shops.hq.node.views, shops.hq.statements, EntryFilter.ALL).within(scope);
    return senders.keys(Rights.ALL, type.slice(senders.view(), Map.of())).keySet();
  }

  @Test
  void aLinkLearnsOnlyItsOwnSites() {
    assertEquals(Set.of(), forLink(List.of("acme")));
    shops.close(SampleShops.PERIOD);
    assertEquals(Set.of("berlin"), forLink(List.of("acme")));
    assertEquals(Set.of("berlin", "paris"), forLink(List.of("acme", "zeta")));
    assertEquals(Set.of("paris"), forLink(List.of(), "paris", "no such site"));
  }

  @Test
  void aSiteThatNoLongerSendsKeepsItsKeys() {
    shops.hq.define("berlin", "{'up':{'streams':'stock'}}");
    shops.hq.node.write(shops.hq.sites().deleting("paris"));
    assertEquals(Set.of("berlin", "paris"), shops.viewSites().keys(Rights.ALL, Slice.ALL).keySet());
    assertEquals(
        List.of("berlin"), shops.hq.sites().sendingTo(List.of(new StreamPattern("stock"))));
  }
}
