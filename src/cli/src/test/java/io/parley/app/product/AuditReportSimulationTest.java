package io.parley.app.product;

import static io.parley.app.product.AuditSimulationTest.assertExit;
import static io.parley.app.product.AuditedShop.REFUND;
import static io.parley.cli.statement.Cause.ERASED;
import static io.parley.cli.statement.Cause.ERASED_BY_HQ;
import static io.parley.cli.statement.Cause.OTHER_SITE;
import static io.parley.cli.statement.Cause.OTHER_STREAM;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.cli.statement.Cause;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The report of {@code recompute} tells the auditor what to read and what to accept. */
class AuditReportSimulationTest {
  @Test
  void acceptingAnErasureInAnotherStreamAcceptsNoEntryOfTheShop() {
    try (AuditedShop shop = new AuditedShop()) {
      shop.sales().then(AuditSimulationTest::refundInOtherStream).closed();
      shop.ownEntry("hr", 7, "x").eraseAt(shop.hq, 7);

      assertExit(5, shop.strictly(Set.of(ERASED)));
      assertExit(0, shop.strictly(Set.of(ERASED, OTHER_STREAM)));
    }
  }

  @Test
  void theAdviceForAViewOfHeadquartersOwnStreamLeadsToAResult() {
    try (AuditedShop shop = new AuditedShop()) {
      shop.trade().readingOnly("inv").ownEntry("inv", 7, "x").closed();

      String output = shop.strictly(EnumSet.allOf(Cause.class));
      assertExit(5, output);
      assertTrue(output.contains("its manifests list only sales.*"), output);
      assertTrue(output.contains("without it, and add --accept other-site"), output);
      shop.auditWithoutSites();
      assertExit(0, shop.strictly(Set.of(OTHER_SITE)));
    }
  }

  @Test
  void aLineNamesTheSameCausesWhateverIsAccepted() {
    try (AuditedShop shop = new AuditedShop()) {
      shop.trade().eraseAt(shop.hq, REFUND).closed();

      String line = "does not bill them [%s: one of erased, erased-by-site, erased-by-hq]";
      String output = shop.strictly(Set.of());
      assertTrue(output.contains(line.formatted("cause")), output);
      output = shop.strictly(Set.of(ERASED, ERASED_BY_HQ));
      assertTrue(output.contains(line.formatted("accepted")), output);
      assertTrue(output.contains("not by the site [accepted: erased-by-hq]"), output);
    }
  }

  @Test
  void aPriceThatDropsRefundsIsShown() {
    try (AuditedShop shop = new AuditedShop()) {
      shop.pricedBy("greatest(amount, 0)", null).trade().closed();

      String output = shop.strictly(Set.of());
      assertTrue(output.contains("formula  net = greatest(amount, 0)"), output);
    }
  }
}
