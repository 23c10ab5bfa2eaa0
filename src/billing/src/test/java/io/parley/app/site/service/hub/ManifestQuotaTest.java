package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.transfer.SharedRecords;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.StatementStreams;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A shop whose manifests have used up their quota at headquarters. */
@NullMarked
class ManifestQuotaTest {
  private final Company company = new Company(1);
  private final Member hq = company.entrance;
  private final Member shop = company.open("berlin");

  private static List<Entry> manifests(Member at) {
    return at.node.local.entries().stream()
        .filter(entry -> entry.stream().equals(StatementStreams.MANIFESTS))
        .toList();
  }

  private long held() {
    var lacking = shop.transfers.link().orElseThrow().lacking(StatementStreams.MANIFESTS);
    return manifests(shop).stream().filter(one -> !lacking.apply(one).isEmpty()).count();
  }

  @Test
  void keepsItsUnsentManifestsUntilTheNextDay() {
    hq.node.define("v", "{'streams':'sales.*','period':'day'}");
    company.settle();
    shop.node.append("sales.berlin", null, null, "1");
    var receiver = hq.sites().manifests;
    AtomicInteger offers = new AtomicInteger();
    company.tamper =
        request -> {
          if (request.getPage().hasManifests() && offers.getAndIncrement() == 0) {
            var usedUp =
                receiver.of("berlin").toBuilder()
                    .setDay(TimeUnit.MICROSECONDS.toDays(receiver.host().now()))
                    .setDayBytes(Long.MAX_VALUE)
                    .build();
            hq.write(batch -> SharedRecords.write(batch, "manifests/berlin", usedUp));
          }
          return request;
        };
    company.advance(Duration.ofDays(1));
    company.run(60);
    int unsent = manifests(shop).size() - manifests(hq).size();
    assertTrue(unsent > 0);
    assertEquals(unsent, held());
    assertTrue(offers.get() < 10, "offered " + offers);

    company.advance(Duration.ofDays(1));
    company.settle();
    assertEquals(manifests(shop).size(), manifests(hq).size());
    assertEquals(0, held());
  }
}
