package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.threshold.service.ThresholdNode;
import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import io.parley.replica.internal.StatementStreams;
import java.time.Duration;
import java.util.List;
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
}
