package io.parley.app.site.http;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.parley.access.Rights;
import io.parley.api.text.Json;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.service.hub.SiteStatus;
import io.parley.app.site.service.hub.Sites;
import io.parley.app.site.service.link.Link;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.replica.StoreException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The metrics of a cluster's sites, or of its own link, for one scrape. */
public record SiteMetrics(MeterRegistry registry) {
  private static final System.Logger LOG = System.getLogger(SiteMetrics.class.getName());

  /** Adds nothing if the database fails, because the other metrics must then report that. */
  public static void register(
      MeterRegistry registry, Sites sites, Optional<Link> link, Rights rights, long now) {
    if (!rights.readsEverything()) {
      return;
    }
    SiteMetrics metrics = new SiteMetrics(registry);
    try {
      metrics.addSites(sites.all());
      link.ifPresent(own -> metrics.addLink(own.status(), now));
    } catch (StoreException e) {
      LOG.log(System.Logger.Level.DEBUG, "The metrics of sites are left out", e);
    }
  }

  void addSites(List<SiteStatus> sites) {
    if (sites.isEmpty()) {
      return;
    }
    for (SiteStatus.State state : SiteStatus.State.values()) {
      gauge(
          "sites",
          "Sites in each state",
          Tags.of("state", Json.label(state)),
          sites.stream().filter(site -> site.state() == state).count());
    }
    sites.forEach(this::addSite);
  }

  private void addSite(SiteStatus site) {
    Tags tags = Tags.of("site", site.site().name());
    SiteStatus.State state = site.state();
    gauge(
        "site.connected",
        "1 while a site is connected and has no error",
        tags,
        state == SiteStatus.State.CONNECTED ? 1 : 0);
    gauge(
        "site.failing",
        "1 while a site is failing or forked",
        tags,
        state == SiteStatus.State.FAILING || state == SiteStatus.State.FORKED ? 1 : 0);
    // A revoked site is meant to be silent.
    if (state != SiteStatus.State.REVOKED) {
      gauge(
          "site.last.contact.timestamp.seconds",
          "When a site was last heard; 0 if never",
          tags,
          site.lastContact() / 1e6);
    }
    gauge(
        "site.lag.entries",
        "Entries that were waiting at a site when it was last heard",
        tags,
        SiteJson.lag(site.report()).entries());
    gauge(
        "site.unconfirmed.erasures",
        "Erasures that a site has not reported as finished",
        tags,
        site.unconfirmedErasures());
    gauge(
        "site.gap.timestamp.seconds",
        "When entries from or for a site were last found to be gone; 0 if never",
        tags,
        later(site.received().getGap(), site.report().getGap()));
    addLoss("site", tags, site.report().getLost());
    addOmissions("site", tags, site.omissions());
    if (!site.missed().all().isEmpty() || site.takenBack() > 0) {
      Map.of(
              "erased",
              site.missed().count(true),
              "lost",
              site.missed().count(false),
              "taken-back",
              site.takenBack())
          .forEach(
              (cause, count) ->
                  gauge(
                      "site.missing.entries",
                      "Entries of a site that never arrived, or whose copies it has erased",
                      tags.and("cause", cause),
                      count));
    }
    Counter.builder("parley.site.received")
        .description("Entries that the cluster has received from a site")
        .tags(tags)
        .register(registry)
        .increment((double) site.received().getEntries());
  }

  void addLink(LinkStatus link, long now) {
    addLoss("link", Tags.empty(), link.lost());
    addOmissions("link", Tags.empty(), link.omissions());
    if (link.hqCorrections() != null) {
      linkGauge(
          "hq.corrections",
          "Voids and replacements that headquarters has made of this site's entries",
          link.hqCorrections().count());
    }
    LinkStatus.State state = link.state();
    linkGauge(
        "connected",
        "1 while the link is connected and has no error",
        state == LinkStatus.State.CONNECTED ? 1 : 0);
    linkGauge(
        "failing",
        "1 while the link is failing or forked",
        state == LinkStatus.State.FAILING || state == LinkStatus.State.FORKED ? 1 : 0);
    linkGauge(
        "last.contact.timestamp.seconds",
        "When headquarters last responded; 0 if never",
        link.lastContact() / 1e6);
    linkGauge("lag.entries", "Entries that have yet to go up", link.lag().entries());
    linkGauge(
        "lag.seconds",
        "Age of the oldest entry that has yet to go up",
        LinkParts.seconds(link.lag(), now));
    linkGauge(
        "skew.seconds",
        "How far the site's clock is ahead of that of headquarters",
        link.skew() / 1e6);
    linkGauge(
        "gap.timestamp.seconds",
        "When entries were last found to be gone before they could cross; 0 if never",
        later(link.sent().getGap(), link.received().getGap()));
  }

  private void addLoss(String end, Tags tags, Gap lost) {
    if (lost.getTime() > 0) {
      String description = "When a site last found that it has lost entries which it had sent";
      gauge(end + ".loss.timestamp.seconds", description, tags, lost.getTime() / 1e6);
    }
  }

  private void addOmissions(String end, Tags tags, List<Omission> ranges) {
    String description = "Entries of a site that headquarters has not taken or stored, or erased";
    Map<String, Long> counts = new HashMap<>();
    ranges.forEach(one -> counts.merge(LinkParts.cause(one), one.getCount(), Long::sum));
    counts.forEach(
        (cause, n) -> gauge(end + ".omitted.entries", description, tags.and("cause", cause), n));
  }

  private static double later(Gap up, Gap down) {
    return Math.max(up.getTime(), down.getTime()) / 1e6;
  }

  private void linkGauge(String name, String description, Number value) {
    gauge("link." + name, description, Tags.empty(), value);
  }

  private void gauge(String name, String description, Tags tags, Number value) {
    Gauge.builder("parley." + name, () -> value)
        .description(description)
        .tags(tags)
        .register(registry);
  }
}
