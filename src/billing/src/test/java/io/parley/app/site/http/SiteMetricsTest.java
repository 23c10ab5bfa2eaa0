package io.parley.app.site.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.service.hub.SiteStatus.State;
import io.parley.app.site.service.link.HqCorrections;
import io.parley.app.site.service.link.LinkStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SiteMetricsTest {
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final SiteMetrics metrics = new SiteMetrics(registry);

  private List<String> series(String part) {
    return registry
        .scrape()
        .lines()
        .filter(line -> !line.startsWith("#") && line.contains(part))
        .sorted()
        .toList();
  }

  @Test
  void aClusterWithoutSitesHasNone() {
    metrics.addSites(List.of());
    assertEquals("", registry.scrape());
  }

  @Test
  void aForkedSiteFailsAndARevokedOneCannotBeSilent() {
    metrics.addSites(
        List.of(Samples.site("berlin", State.FORKED, 4), Samples.site("paris", State.REVOKED, 0)));
    assertEquals(
        """
        parley_site_connected{site="berlin"} 0.0
        parley_site_failing{site="berlin"} 1.0
        parley_site_gap_timestamp_seconds{site="berlin"} 22.0
        parley_site_lag_entries{site="berlin"} 7.0
        parley_site_last_contact_timestamp_seconds{site="berlin"} 49.0
        parley_site_omitted_entries{cause="not-stored",site="berlin"} 2.0
        parley_site_received_total{site="berlin"} 11.0
        parley_site_unconfirmed_erasures{site="berlin"} 4.0
        """
            .lines()
            .toList(),
        series("berlin"));
    assertEquals(List.of(), series("last_contact_timestamp_seconds{site=\"paris\"}"));
    assertEquals(List.of("parley_sites{state=\"forked\"} 1.0"), series("\"forked\""));
    assertEquals(List.of("parley_sites{state=\"offline\"} 0.0"), series("\"offline\""));
  }

  @Test
  void missingEntriesAreCountedByCause() {
    List<Missed> missed =
        List.of(
            Missed.newBuilder().setCount(2).setErased(true).build(),
            Missed.newBuilder().setCount(3).build());
    metrics.addSites(
        List.of(Samples.site("berlin", State.CONNECTED, 0, missed, 5), Samples.invited("paris")));
    assertEquals(
        """
        parley_site_missing_entries{cause="erased",site="berlin"} 2.0
        parley_site_missing_entries{cause="lost",site="berlin"} 3.0
        parley_site_missing_entries{cause="taken-back",site="berlin"} 5.0
        """
            .lines()
            .toList(),
        series("missing"));
  }

  @Test
  void anOfflineLinkLagsButDoesNotFail() {
    metrics.addLink(Samples.link(LinkStatus.State.OFFLINE), Samples.NOW);
    assertEquals(
        """
        parley_link_connected 0.0
        parley_link_failing 0.0
        parley_link_gap_timestamp_seconds 20.0
        parley_link_lag_entries 7.0
        parley_link_lag_seconds 1.5
        parley_link_last_contact_timestamp_seconds 49.0
        parley_link_omitted_entries{cause="not-stored"} 2.0
        parley_link_skew_seconds -10.0
        """
            .lines()
            .toList(),
        series(""));
  }

  @Test
  void aLinkCountsTheCorrectionsOfHeadquarters() {
    metrics.addLink(
        Samples.link(LinkStatus.State.CONNECTED, new HqCorrections(2, 1, 1)), Samples.NOW);
    assertEquals(List.of("parley_link_hq_corrections 2.0"), series("corrections"));
  }

  /** An alert on a missing metric never fires. */
  @Test
  void everyMetricOfALinkThatAnAlertOrTheDashboardNamesIsThere() throws IOException {
    metrics.addLink(Samples.link(LinkStatus.State.FORKED), Samples.NOW);
    Path folder = Path.of("server-config/monitoring");
    String text =
        Files.readString(folder.resolve("alerts.yml"))
            + Files.readString(folder.resolve("dashboard.json"));
    List<String> named =
        Pattern.compile("parley_link_\\w+")
            .matcher(text)
            .results()
            .map(MatchResult::group)
            .toList();
    assertTrue(named.contains("parley_link_failing"));
    named.forEach(name -> assertFalse(series(name + " ").isEmpty(), name));
    assertEquals(List.of("parley_link_failing 1.0"), series("failing"));
  }
}
