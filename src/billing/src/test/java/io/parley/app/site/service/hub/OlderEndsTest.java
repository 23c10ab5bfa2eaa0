package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.parley.app.site.Wire;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.app.site.service.link.Transport;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OlderEndsTest {
  private static final String ADVICE =
      " or earlier. Upgrade all its nodes to 1.2.0 or later, and the link continues";
  private static final String OF_SITE = "Site berlin has a node of version 1.0.0" + ADVICE;

  private final Company company = new Company(1);
  private final Member hq = company.hq.first();
  private final Member berlin = company.open("berlin");
  private boolean hqIsOld = true;

  @BeforeEach
  void writeAtBothEnds() {
    berlin.node.append("sales.berlin", null, null, "1");
    hq.node.append("catalog", null, null, "2");
  }

  @Test
  void anOlderSiteIsRefusedByNameUntilItIsUpgraded() {
    company.tamper =
        request ->
            request.toBuilder()
                .setReport(request.getReport().toBuilder().clearHasManifests())
                .build();
    company.settle();
    assertRefused(OF_SITE);
    assertEquals(SiteStatus.State.FAILING, company.status("berlin").state());
    assertEquals(OF_SITE, company.status("berlin").report().getFailure().getMessage());
    assertEquals(List.of(), hq.payloads("sales.*"));

    company.tamper = request -> request;
    assertContinues();
  }

  @Test
  void aSiteThatWouldMisreadCorrectionsGetsNoEntries() {
    company.tamperDown = request -> request.toBuilder().clearKnowsCorrections().build();
    company.settle();
    assertRefused(OF_SITE);

    company.tamperDown = request -> request;
    assertContinues();
  }

  @Test
  void olderHeadquartersIsRefusedByNameUntilItIsUpgraded() {
    LinkedCluster shop = company.shops.get(0);
    Transport line = shop.transport;
    shop.transport =
        (route, secret, body) -> {
          byte[] response = line.post(route, secret, body);
          return hqIsOld && route.equals("up")
              ? Wire.encode(
                  Wire.decode(UpResponse.parser(), response, Wire.MAX_BYTES).toBuilder()
                      .clearFeedback()
                      .build())
              : response;
        };
    berlin.restart();
    company.settle();
    String refusal = "Headquarters at https://hq.test/parley has a node of version 1.1.0" + ADVICE;
    assertRefused(refusal);
    assertEquals(refusal, company.status("berlin").report().getFailure().getMessage());
    assertEquals(List.of(), hq.payloads("sales.*"));

    hqIsOld = false;
    assertContinues();
  }

  @Test
  void aRequestOfVersionOneIsServed() {
    company.tamper = request -> request.toBuilder().setVersion(1).build();
    company.tamperDown = request -> request.toBuilder().setVersion(1).build();
    assertContinues();
  }

  private void assertRefused(String message) {
    assertEquals(LinkStatus.State.FAILING, berlin.link().state());
    assertEquals(message, berlin.link().failure().getMessage());
    assertEquals(List.of(), berlin.payloads("catalog"));
  }

  private void assertContinues() {
    company.run(80);
    assertEquals(List.of("1"), hq.payloads("sales.*"));
    assertEquals(List.of("2"), berlin.payloads("catalog"));
    assertNull(berlin.link().failure());
    assertEquals(SiteStatus.State.CONNECTED, company.status("berlin").state());
  }
}
