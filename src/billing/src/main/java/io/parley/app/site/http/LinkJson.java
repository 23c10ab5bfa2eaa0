package io.parley.app.site.http;

import io.parley.api.text.Json;
import io.parley.api.text.WarningJson;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.service.link.HqCorrections;
import io.parley.app.site.service.link.LinkStatus;
import jakarta.json.JsonObjectBuilder;
import java.util.Optional;

/** The JSON of a site's own link. */
final class LinkJson {
  private LinkJson() {}

  static JsonObjectBuilder of(LinkStatus link, long now) {
    JsonObjectBuilder json = Json.object().add("url", link.url().toString());
    Optional.ofNullable(link.site()).ifPresent(site -> json.add("site", site));
    json.add("state", Json.label(link.state()));
    Optional.ofNullable(link.node()).ifPresent(node -> json.add("node", node));
    json.addAll(LinkParts.time("lastContact", link.lastContact()))
        .add("lag", LinkParts.lag(link.lag(), now))
        .add("skewSeconds", LinkParts.skewSeconds(link.skew()));
    Optional.ofNullable(link.rules()).ifPresent(rules -> json.add("rules", LinkParts.rules(rules)));
    Optional.ofNullable(link.failure())
        .ifPresent(failure -> json.add("error", LinkParts.failure(failure)));
    HqCorrections corrections = link.hqCorrections();
    if (corrections != null) {
      json.add(
          "hqCorrections",
          Json.object()
              .add("count", corrections.count())
              .addAll(LinkParts.time("latest", corrections.latest()))
              .addAll(LinkParts.time("since", corrections.since())));
      WarningJson.add(json, corrections.warnings(now));
    }
    return json.add("sent", progress(link.sent()).add("conflicts", link.sent().getConflicts()))
        .addAll(LinkParts.gap("lostAtSite", link.lost()))
        .addAll(LinkParts.omissions(link.omissions()))
        .add("received", progress(link.received()));
  }

  private static JsonObjectBuilder progress(Progress progress) {
    return Json.object()
        .add("entries", progress.getEntries())
        .addAll(LinkParts.gap("gap", progress.getGap()));
  }
}
