package io.parley.app.site.http;

import io.parley.api.definition.DefinitionType;
import io.parley.api.text.Json;
import io.parley.app.site.LinkException;
import io.parley.app.site.MissedEntries;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Report;
import io.parley.app.site.service.hub.SiteStatus;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.replica.internal.kind.Definition;
import jakarta.json.JsonObjectBuilder;

/** The JSON of a site at headquarters. */
record SiteJson(SiteStatus site, long now) implements DefinitionType.Visible {
  /** What the site last reported, by the clock of headquarters. */
  static LinkStatus.Lag lag(Report report) {
    return report.getWaiting() <= 0
        ? new LinkStatus.Lag(0, 0)
        : new LinkStatus.Lag(report.getWaiting(), report.getOldest() - report.getSkew());
  }

  @Override
  public Definition stored() {
    return site.site().stored();
  }

  @Override
  public JsonObjectBuilder status() {
    JsonObjectBuilder json = Json.object();
    String problem = site.site().problem();
    if (problem == null) {
      json.add("rules", LinkParts.rules(site.site().rules()));
    } else {
      json.add("problem", problem);
    }
    return json.add("state", Json.label(site.state()))
        .addAll(LinkParts.time("enrolled", site.enrolled()))
        .addAll(contact())
        .addAll(LinkParts.time("complete", site.complete()))
        .addAll(LinkParts.time("listedUntil", site.listedUntil()))
        .addAll(LinkParts.omissions(site.omissions()))
        .add("received", received())
        .add("erasures", erasures())
        .addAll(undelivered())
        .addAll(error())
        .addAll(LinkParts.gap("lostAtSite", site.report().getLost()))
        .addAll(LinkParts.gap("gap", site.received().getGap()))
        .addAll(LinkParts.gap("downGap", site.report().getGap()));
  }

  private JsonObjectBuilder contact() {
    String node = site.node();
    return node == null
        ? Json.object()
        : LinkParts.time("lastContact", site.lastContact())
            .add("node", node)
            .add("lag", LinkParts.lag(lag(site.report()), now))
            .add("skewSeconds", LinkParts.skewSeconds(site.report().getSkew()));
  }

  private JsonObjectBuilder received() {
    Progress received = site.received();
    return Json.object()
        .add("entries", received.getEntries())
        .add("conflicts", received.getConflicts())
        .add("unverified", received.getUnverified())
        .add("bytesToday", site.bytesToday());
  }

  private JsonObjectBuilder undelivered() {
    MissedEntries missed = site.missed();
    return missed.all().isEmpty()
        ? Json.object()
        : Json.object()
            .add(
                "undelivered",
                Json.object()
                    .add("erased", missed.count(true))
                    .add("lost", missed.count(false))
                    .add("uncounted", missed.hasUncounted()));
  }

  private JsonObjectBuilder erasures() {
    JsonObjectBuilder json =
        Json.object()
            .add("unconfirmed", site.unconfirmedErasures())
            .addAll(LinkParts.time("since", site.unconfirmedSince()))
            .add("spared", site.received().getSpared() + site.report().getSpared());
    return site.takenBack() == 0 ? json : json.add("bySite", site.takenBack());
  }

  private JsonObjectBuilder error() {
    Report report = site.report();
    if (site.state() != SiteStatus.State.FORKED) {
      return report.hasFailure()
          ? Json.object().add("error", LinkParts.failure(report.getFailure()))
          : Json.object();
    }
    String message =
        "The site's log differs from what it has sent, as after a restore from a backup. Nothing arrives until you resync it with POST /sites/%s/resync"
            .formatted(stored().name());
    return Json.object()
        .add("error", Json.object().add("type", LinkException.FORKED).add("message", message))
        .add("forked", Json.strings(site.received().getForkedList()));
  }
}
