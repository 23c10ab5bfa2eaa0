package io.parley.app.product;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.parley.app.site.Secret;
import io.parley.app.site.service.hub.Sites;
import jakarta.json.JsonArray;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A closing names the sites for which it does not wait. */
class UnawaitedSitesTest {
  private static final String REVOKED =
      "a closing does not wait for sites that are revoked, so their entries may be missing: berlin";
  private static final String UNENROLLED =
      "a closing does not wait for sites that have never enrolled, so their entries may be missing: rome";

  @Test
  void itNamesThoseThatFeedTheViewUntilTheyAreDeleted() throws Exception {
    ChangingZone.set(0, true);
    try (Company company = new Company(new Setup(1, 1, 2, false, false, Set.of()), one -> {})) {
      company.rest();
      Server hq = company.hq.first();
      Sites sites = hq.transfers.sites();
      Random random = new Random(1);
      hq.commit(sites.putting(Secret.create("oslo", random), sending("stock.oslo")));
      assertEquals(List.of(), warnings(company));

      hq.commit(sites.putting(Secret.create("rome", random), sending("sales.rome")));
      hq.commit(sites.revoking("berlin"));
      assertEquals(List.of(REVOKED, UNENROLLED), warnings(company));

      hq.commit(sites.deleting("berlin"));
      assertEquals(List.of(UNENROLLED), warnings(company));
    }
  }

  private static String sending(String stream) {
    return "{\"up\":{\"streams\":[\"%s\"]}}".formatted(stream);
  }

  private static List<String> warnings(Company company) {
    company.run(2);
    LocalDate today = LocalDate.ofInstant(Clock.instant(company.clock.now()), ZoneOffset.UTC);
    JsonArray found =
        new Answers(company.hq.first()).period(today.toString()).getJsonArray("warnings");
    return (found == null ? JsonValue.EMPTY_JSON_ARRAY : found).getValuesAs(JsonString::getString);
  }
}
