package io.parley.app.site.service.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.app.site.proto.ErasureBatch;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.service.hub.LinkedCluster.Member;
import io.parley.app.site.service.transfer.ErasureReceiver;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.LinkUpgrade;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.Source;
import io.parley.replica.internal.Provenance;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkUpgradeTest {
  private final Company company = new Company(1);
  private final Member hq = company.hq.first();
  private final Member berlin = company.open("berlin");
  private final Host host = berlin.sites().host;

  @Test
  void onlyAnOldMarkIsClearedAndABatchThatWasMadeForItDoesNotRestoreIt() {
    hq.node.append("catalog", "ann", null, "1");
    company.run(8);
    hq.node.erase("ann");
    company.settle();
    Progress before = progress();
    assertTrue(before.hasErased());
    LinkUpgrade upgrade = new LinkUpgrade(host, List.of(), true);
    upgrade.run();
    assertEquals(before, progress());

    Progress old = before.toBuilder().clearErasuresRepeated().build();
    berlin.write(batch -> Received.store(batch, Provenance.HQ, old));
    upgrade.run();
    new ErasureReceiver(host)
        .receive(
            new Source(Provenance.HQ, List.of("catalog"), 0, Long.MAX_VALUE, false, true),
            ErasureBatch.newBuilder().setMark(before.getErased()).build(),
            false);
    assertFalse(progress().hasErased());

    company.settle();
    assertEquals(before.getErased(), progress().getErased());
    assertEquals(0, company.status("berlin").unconfirmedErasures());
  }

  private Progress progress() {
    return Received.from(host.records(), Provenance.HQ).progress();
  }
}
