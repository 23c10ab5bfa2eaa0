package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.parley.replica.EntryAttributes;
import io.parley.replica.NewEntry;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The simulated nodes run the parts of a server that no random step asks for. */
class WiringTest {
  private Company company;
  private Server hq;

  @BeforeEach
  void open() throws Exception {
    ChangingZone.set(0, true);
    company = new Company(new Setup(2, 1, 0, false, false, Set.of()), one -> {});
    hq = company.hq.first();
  }

  @AfterEach
  void close() throws Exception {
    company.close();
  }

  @Test
  void anErasureTakesAKeysThresholdAndWaitsForTheTable() {
    hq.commit(
        hq.apps
            .thresholds()
            .putting(
                hq.views.get(Company.VIEW),
                "plan",
                "{\"value\":\"amount\",\"at\":5,\"key\":\"ann\"}"));
    byte[] sale = "{\"sale\":1,\"amount\":7}".getBytes(StandardCharsets.UTF_8);
    hq.change(
        batch ->
            batch.append(
                new NewEntry(
                    "sales.hq", "application/json", sale, new EntryAttributes("ann", null, null))));
    company.rest();
    assertEquals(1, hq.apps.notifier().written());

    company.tableIsDown = true;
    hq.commit(hq.data.retention().erasingKey("ann", null, "asked", null));
    company.run(10);
    assertEquals(List.of("sinks"), hq.erasures.report().heldBy());
    assertEquals(List.of(), hq.views.definitions().all("threshold"));

    company.rest();
    assertTrue(hq.erasures.status().finished());
    assertEquals(List.of(), company.table());
  }

  @Test
  void aRestoredNodeNamesTheSinksThatDeliverAgain() {
    assertEquals(List.of(), hq.apps.restores().warnings());
    company.hq.restore(company.hq.backup());
    company.rest();
    String warnings = company.hq.first().apps.restores().warnings().toString();
    assertTrue(warnings.contains("the sinks [dwh] deliver"), warnings);
  }
}
