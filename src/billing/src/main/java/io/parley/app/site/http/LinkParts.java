package io.parley.app.site.http;

import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.app.site.OmittedRanges;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.SiteDefinition;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.link.LinkStatus;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;

/** The JSON that both ends of a link have in common. Times are in microseconds. */
final class LinkParts {
  private LinkParts() {}

  static JsonObject rules(Rules rules) {
    return new SiteDefinition(
            null,
            rules.getUpList(),
            rules.getDownList(),
            rules.getRegistersList(),
            rules.getBytesPerDay(),
            !rules.getKeepsCopies(),
            rules.getCorrections())
        .json();
  }

  static JsonObjectBuilder failure(Failure failure) {
    JsonObjectBuilder json =
        Json.object()
            .add("type", failure.getType())
            .add("message", failure.getMessage())
            .addAll(time("since", failure.getSince()));
    RefusedEntry.in(failure.getMessage())
        .ifPresent(
            entry ->
                json.add(
                    "entry",
                    Json.object()
                        .add("origin", entry.getOrigin())
                        .add("sequence", entry.getSequence())));
    return json;
  }

  static JsonObjectBuilder lag(LinkStatus.Lag lag, long now) {
    return Json.object().add("entries", lag.entries()).add("seconds", seconds(lag, now));
  }

  /** The age of the oldest waiting entry, to the millisecond. */
  static double seconds(LinkStatus.Lag lag, long now) {
    return lag.oldest() <= 0 || lag.oldest() > now
        ? 0
        : Math.round((now - lag.oldest()) / 1e3) / 1e3;
  }

  static long skewSeconds(long skew) {
    return Math.round(skew / 1e6);
  }

  /** An object with this member, or an empty one if the time is 0. */
  static JsonObjectBuilder time(String member, long time) {
    return time <= 0 ? Json.object() : Json.object().add(member, Times.rfc3339(time));
  }

  /** An object with this member, or an empty one if there is no gap. */
  static JsonObjectBuilder gap(String member, Gap gap) {
    return gap.getLatest() <= 0
        ? Json.object()
        : Json.object()
            .add(member, time("time", gap.getTime()).addAll(time("latest", gap.getLatest())));
  }

  /** An object with the member {@code omissions}, or an empty one if there are none. */
  static JsonObjectBuilder omissions(List<Omission> ranges) {
    return ranges.isEmpty()
        ? Json.object()
        : Json.object().add("omissions", Json.array(ranges, LinkParts::omission));
  }

  private static JsonObjectBuilder omission(Omission range) {
    return Json.object()
        .add("cause", cause(range))
        .add("stream", range.getStream())
        .add("origin", range.getOrigin())
        .add("first", range.getFirst())
        .add("last", range.getLast())
        .add("entries", range.getCount())
        .addAll(time("from", range.getFrom()))
        .addAll(time("to", range.getTo()))
        .add("message", OmittedRanges.describe(range));
  }

  static String cause(Omission range) {
    return Json.label(range.getCause()).replace('_', '-');
  }
}
