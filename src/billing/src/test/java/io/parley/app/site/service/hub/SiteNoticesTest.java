package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.threshold.service.ThresholdNode;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.stream.StatementStreams;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SiteNoticesTest {
  @Test
  void aSitesEventsCrossAThresholdAtHeadquartersAndNoNoticeCrossesTheLink() {
    Company company = new Company(1);
    Member hq = company.entrance;
    Member shop =
        company.open(
            "berlin",
            hq.define("berlin", "{'up':{'streams':'*.usage'},'down':{'streams':'**'}}"),
            Duration.ZERO);
    ThresholdNode thresholds = new ThresholdNode(hq.node);
    hq.node.define("usage", "{'streams':'*.usage','period':'month'}");
    thresholds.put("plan", "{'value':'count','at':1}");
    shop.node.append("sales.usage", "acme", null, "1");
    NewEntry ofShop =
        new NewEntry(
            "_thresholds.usage",
            "application/json",
            new byte[] {'2'},
            new EntryAttributes("acme", null, StatementStreams.WRITER));
    shop.node.local.write(batch -> batch.append(ofShop));

    company.run(10);
    thresholds.advance();
    hq.node.append("prices", null, null, "3");
    company.run(30);

    List<String> notices = hq.payloads("_thresholds.*");
    assertEquals(1, notices.size());
    assertTrue(notices.get(0).contains("plan"), notices.get(0));
    assertEquals(List.of("1", "2", "3"), shop.payloads("**"));
  }

  @Test
  void headquartersNamesTheThresholdsAndNoticesOfAKeyThatASiteHasErased() {
    Company company = new Company(1);
    Member hq = company.entrance;
    Member shop = company.open("berlin");
    ThresholdNode node = new ThresholdNode(hq.node);
    hq.node.define("usage", "{'streams':'sales.*','period':'month'}");
    node.put("trial", "{'value':'count','at':1,'key':'acme'}");
    shop.node.append("sales.berlin", "acme", null, "1");
    Supplier<List<String>> warnings =
        () -> {
          company.run(15);
          node.advance();
          return hq.node.apps.notifier().status().warnings().stream()
              .map(one -> one.split(" still", -1)[0])
              .toList();
        };
    shop.node.erase("another");
    assertEquals(List.of(), warnings.get());
    shop.node.erase("acme");
    assertEquals(
        List.of(
            "erasure at site berlin: notices in stream \"_thresholds.usage\"",
            "erasure at site berlin: thresholds of view \"usage\""),
        warnings.get());
    hq.node.write(hq.node.data.retention().erasingKey("acme", "_thresholds.usage", "asked", null));
    assertEquals(List.of(), warnings.get());
  }
}
