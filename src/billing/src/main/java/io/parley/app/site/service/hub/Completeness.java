package io.parley.app.site.service.hub;

import io.parley.app.site.OmittedRanges;
import io.parley.app.site.proto.Missed;
import io.parley.app.site.proto.Omission;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.Senders;
import io.parley.app.site.service.transfer.Shortfalls;
import io.parley.app.view.ViewDefinition;
import io.parley.app.view.service.SiteReports;
import io.parley.app.view.service.View;
import io.parley.replica.StreamPattern;
import io.parley.replica.internal.Provenance;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Tells the closing of a billing period whether the sites have sent all their entries, and which
 * entries never arrived.
 *
 * <p>Headquarters names a time in its responses, and a site confirms that time once it has sent all
 * its entries from before it. The time is normally the end of the last period. A closing asks again
 * by naming its own time. Thread-safe.
 */
record Completeness(
    Host host,
    SiteDirectory directory,
    Credentials credentials,
    Contacts contacts,
    Senders senders,
    ManifestReceiver manifests)
    implements SiteReports {

  /**
   * The time that a site is to confirm: that of the last closing, or the end of the latest period
   * of a view that it feeds; or 0. A site confirms a time only once its own clock has reached it,
   * so the lag of a slow clock is subtracted.
   */
  long wanted(Site site) {
    List<ViewDefinition> views = billing(site);
    if (views.isEmpty()) {
      return 0;
    }
    long behind = contacts.behind(site.name());
    long now = Math.max(0, host.now() - behind);
    return views.stream()
        .mapToLong(view -> view.periodAt(now).start())
        .reduce(Math.max(0, directory.asked() - behind), Math::max);
  }

  /** The patterns whose entries a site is to list in its manifests. */
  List<String> listed(Site site) {
    return billing(site).stream()
        .flatMap(view -> view.streams().stream())
        .map(StreamPattern::text)
        .distinct()
        .toList();
  }

  /**
   * Whether a view reads streams that a site sends, or once sent. Former streams count, because
   * only a further manifest shows that the rules were narrowed by mistake.
   */
  private boolean isBilledBy(Site site, ViewDefinition view) {
    return site.feeds(view.streams()) || hasSent(site.name(), view.streams());
  }

  /** The views with billing periods that read what a site sends, or once sent. */
  private List<ViewDefinition> billing(Site site) {
    return host.views().all().stream()
        .filter(View::hasPeriods)
        .map(View::definition)
        .filter(view -> isBilledBy(site, view))
        .toList();
  }

  /** Whether any of these streams has ever gone up. */
  boolean hasSent(String site, List<StreamPattern> streams) {
    return Received.from(host.records(), site).progress().getLanesList().stream()
        .anyMatch(lane -> Site.overlap(streams, lane.getPatternsList()));
  }

  /**
   * Whether a connected site has yet to send one that reaches the time at which a closing has
   * asked; see {@link SiteReports#awaitsManifest}. A manifest's time is by the site's clock, so the
   * lag of a slow clock is added.
   */
  @Override
  public boolean awaitsManifest(ViewDefinition view, long asked) {
    return directory.all().stream()
        .filter(site -> isBilledBy(site, view))
        .filter(site -> manifests.of(site.name()).getUntil() + contacts.behind(site.name()) < asked)
        .anyMatch(site -> sent(site, credentials.of(site.name())).connected());
  }

  @Override
  public boolean hasManifests() {
    return senders.names().stream().anyMatch(site -> manifests.of(site).getLast() > 0);
  }

  @Override
  public List<Loss> losses(ViewDefinition view) {
    List<Loss> all = new ArrayList<>();
    for (Site site : directory.all()) {
      Report report = contacts.withLoss(site.name()).orElse(null);
      if (report != null && hasSent(site.name(), view.streams())) {
        long noticed = report.getLost().getTime() - report.getSkew();
        all.add(new Loss(site.name(), report.getLost().getLatest(), noticed));
      }
    }
    return all;
  }

  @Override
  public List<Erased> erased(ViewDefinition view) {
    List<Erased> all = new ArrayList<>();
    for (String site : senders.names()) {
      for (Omission one : manifests.omissions(site)) {
        if (one.getCause() == Omission.Cause.ERASED && view.reads(one.getStream())) {
          all.add(new Erased(site, one.getFrom(), one.getTo()));
        }
      }
    }
    return all;
  }

  @Override
  public List<String> omissions(ViewDefinition view, long from, long to) {
    return senders.names().stream()
        .sorted()
        .flatMap(
            site ->
                manifests.omissions(site).stream()
                    .filter(
                        one ->
                            view.reads(one.getStream())
                                && one.getCause() != Omission.Cause.ERASED
                                && one.getTo() >= from
                                && one.getFrom() < to)
                    .map(
                        one ->
                            "the manifests of site %s list %s"
                                .formatted(site, OmittedRanges.describe(one))))
        .toList();
  }

  /**
   * The sites that send any of a view's streams. A site whose definition has a problem is included,
   * because its rules are unknown.
   */
  private List<Site> feeding(ViewDefinition view) {
    return directory.all().stream()
        .filter(site -> site.problem() != null || site.feeds(view.streams()))
        .toList();
  }

  /** The names of the view's sites whose access passes a test. */
  private List<String> feeding(ViewDefinition view, Predicate<SiteAccess> test) {
    return feeding(view).stream()
        .map(Site::name)
        .filter(name -> test.test(credentials.of(name)))
        .toList();
  }

  @Override
  public List<String> revoked(ViewDefinition view) {
    return feeding(view, SiteAccess::getRevoked);
  }

  @Override
  public List<String> unenrolled(ViewDefinition view) {
    return feeding(view, access -> !access.getRevoked() && access.getEnrolled() == 0);
  }

  /** The progress of the view's sites that have enrolled and are not revoked. */
  @Override
  public List<Sent> of(ViewDefinition view) {
    List<Sent> all = new ArrayList<>();
    for (Site site : feeding(view)) {
      SiteAccess access = credentials.of(site.name());
      if (access.getEnrolled() > 0 && !access.getRevoked()) {
        all.add(sent(site, access));
      }
    }
    return all;
  }

  private Sent sent(Site site, SiteAccess access) {
    Received received = Received.from(host.records(), site.name());
    Contacts.Last last = contacts.last(site.name());
    Report report = last.contact().getReport();
    SiteStatus.State state = Sites.state(site, access, received.progress(), last);
    long complete =
        site.problem() == null ? received.position().complete(site.rules().getUpList()) : 0;
    // A failing site with no entries waiting can still answer: its failure is on the way down.
    boolean connected =
        state == SiteStatus.State.CONNECTED
            || (state == SiteStatus.State.FAILING
                && site.problem() == null
                && report.getWaiting() == 0);
    return new Sent(site.name(), complete, connected, answered(site, received, complete));
  }

  /**
   * Converts the time that a site has confirmed to the clock of headquarters. Returns 0 if the
   * confirmation must not be relied on.
   */
  private long answered(Site site, Received received, long complete) {
    long time = complete + contacts.behind(site.name());
    // The store shows a confirmation slightly before this node's state includes the entries that
    // came with it. A confirmation of a future time was given before the site's clock went back.
    return complete == 0
            || !host.state().version().covers(received.writes())
            || time > Math.max(host.now(), directory.asked())
        ? 0
        : time;
  }

  /** The entries of the view's streams that never arrived, also from sites that were deleted. */
  @Override
  public List<Shortfall> shortfalls(ViewDefinition view) {
    List<Shortfall> all = new ArrayList<>();
    for (String site : senders.names()) {
      if (site.equals(Provenance.HQ)) {
        continue;
      }
      // A record need not say whether the lost entries include corrections. If the site's rules
      // allow no corrections, they are taken to include none.
      boolean sendsOnlyOriginals =
          directory
              .find(site)
              .filter(one -> one.problem() == null && !one.rules().getCorrections())
              .isPresent();
      for (Missed one : Shortfalls.of(host.records(), site).all()) {
        // A lost correction belongs to the period of its original, or to none, so it cannot be
        // counted in the period in which it was written. An erased correction is never among the
        // missed entries, because it arrives as a void.
        boolean mayCorrect = !(one.getErased() || one.getOnlyOriginals() || sendsOnlyOriginals);
        boolean counted = one.getCount() > 0 && !mayCorrect;
        Shortfall next =
            new Shortfall(
                site,
                one.getErased() ? Cause.ERASED : Cause.LOST,
                counted ? one.getCount() : -1,
                one.getFrom(),
                one.getTo(),
                one.getReported(),
                mayCorrect);
        if (Site.overlap(view.streams(), List.of(one.getStream()))) {
          all.add(next);
        }
      }
    }
    return all;
  }
}
