package io.parley.app.site.http;

import io.parley.app.site.MissedEntries;
import io.parley.app.site.OmittedRanges;
import io.parley.app.site.SiteDefinition;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Gap;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Report;
import io.parley.app.site.service.hub.Site;
import io.parley.app.site.service.hub.SiteStatus;
import io.parley.app.site.service.link.HqCorrections;
import io.parley.app.site.service.link.LinkStatus;
import io.parley.crdt.Origin;
import io.parley.replica.internal.kind.Definition;
import java.net.URI;
import java.util.List;

/** Statuses in which every number differs. */
final class Samples {
  static final long SECOND = 1_000_000;
  static final long NOW = 50 * SECOND;

  private static final String JSON = "{\"up\":{\"streams\":[\"sales.{site}\"]}}";
  private static final SiteDefinition DEFINITION = SiteDefinition.parse(JSON);
  private static final Failure FAILURE =
      Failure.newBuilder().setType("local").setMessage("Broken").setSince(9 * SECOND).build();
  private static final Progress UP =
      Progress.newBuilder()
          .setEntries(11)
          .setConflicts(12)
          .setUnverified(13)
          .setSpared(1)
          .setGap(gap(20, 19))
          .addForked("n1~0000000000000001")
          .build();

  private Samples() {}

  private static Gap gap(long time, long latest) {
    return Gap.newBuilder().setTime(time * SECOND).setLatest(latest * SECOND).build();
  }

  private static List<Omission> omissions() {
    OmittedRanges ranges = new OmittedRanges(List.of());
    ranges.add(Omission.Cause.NOT_STORED, "s", new Origin("n1", 1), 5, 15 * SECOND);
    ranges.add(Omission.Cause.NOT_STORED, "s", new Origin("n1", 1), 6, 16 * SECOND);
    return ranges.all();
  }

  private static Site defined(String name) {
    return new Site(
        new Definition("site", name, JSON, SECOND), DEFINITION, DEFINITION.rules(name), null);
  }

  static SiteStatus invited(String name) {
    return new SiteStatus(
        defined(name),
        SiteStatus.State.INVITED,
        0,
        0,
        null,
        Report.getDefaultInstance(),
        Progress.getDefaultInstance(),
        0,
        0,
        0,
        0,
        new MissedEntries(List.of()),
        0,
        0,
        List.of());
  }

  /** Its clock is 10 s ahead. */
  static SiteStatus site(String name, SiteStatus.State state, int unconfirmed) {
    return site(name, state, unconfirmed, List.of(), 0);
  }

  static SiteStatus site(
      String name, SiteStatus.State state, int unconfirmed, List<Missed> missed, long takenBack) {
    Report report =
        Report.newBuilder()
            .setSkew(10 * SECOND)
            .setWaiting(7)
            .setOldest(58_500_000)
            .setFailure(FAILURE)
            .setSpared(2)
            .setGap(gap(22, 21))
            .build();
    return new SiteStatus(
        defined(name),
        state,
        2 * SECOND,
        49 * SECOND,
        "n2",
        report,
        UP,
        14,
        30 * SECOND,
        unconfirmed,
        unconfirmed == 0 ? 0 : 40 * SECOND,
        new MissedEntries(missed),
        takenBack,
        29 * SECOND,
        omissions());
  }

  static LinkStatus link(LinkStatus.State state) {
    return link(state, null);
  }

  static LinkStatus link(LinkStatus.State state, HqCorrections corrections) {
    return new LinkStatus(
        URI.create("https://hq.example.org/parley"),
        "berlin",
        state,
        DEFINITION.rules("berlin"),
        "n1",
        49 * SECOND,
        -10 * SECOND,
        new LinkStatus.Lag(7, 48_500_000),
        FAILURE,
        UP,
        Progress.newBuilder().setEntries(5).build(),
        Gap.getDefaultInstance(),
        omissions(),
        corrections);
  }
}
