package io.parley.app.site.service.link;

import io.parley.app.site.LinkException;
import io.parley.app.site.OlderEnds;
import io.parley.app.site.Position;
import io.parley.app.site.RefusedEntry;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.Item;
import io.parley.app.site.proto.LinkState;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Ref;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Locks;
import io.parley.app.site.service.transfer.Sender;
import io.parley.replica.internal.Provenance;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a site's erasures, entries and manifests to headquarters.
 *
 * <p>Headquarters stores the position, and returns it with every response. The uplink asks for it
 * after each start and each failure, so either end may crash or be restored at any time. Each
 * {@link #step} makes at most one exchange: the next page, or a heartbeat if there is nothing to
 * send. One thread at a time calls it.
 */
final class Uplink {
  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);
  private static final long HEARTBEAT = 15 * SECOND;

  /** How soon a forked site hears that it may resync. */
  private static final long FORKED_HEARTBEAT = 2 * SECOND;

  /** The least clock skew that is reported. A smaller one cannot be told from latency. */
  private static final long MIN_SKEW = 5 * SECOND;

  /**
   * After this many refusals by a node of headquarters that is behind its peers, that node is
   * allowed to take entries that a peer already has.
   */
  private static final int TRIES_BEHIND = 4;

  private final Link link;
  private final Host host;
  private final Sender sender;
  private final Locks locks;
  private final Barrier barrier;
  private final ManifestSender manifests;

  /** Null if the position must be asked for. */
  private volatile @Nullable UpResponse last;

  private volatile LinkState state = LinkState.getDefaultInstance();

  /**
   * The writes that hold this site's position at headquarters, as of the last response. A node
   * there that lacks them refuses the next request as being behind.
   */
  private List<Ref> writesAtHq = List.of();

  private int refusalsAsBehind;
  private boolean pauseAnnounced;
  private Report reported = Report.getDefaultInstance();
  private long erasuresSentAt;
  private long lossCheckedAt;

  /** When headquarters last ignored manifests, as it does while their quota is used up. */
  private long manifestsIgnoredAt;

  /** The value of {@link Link#wanted} at the last request for the position. */
  private long lastWanted;

  Uplink(Link link) {
    this.link = link;
    this.host = link.host;
    this.sender = new Sender(host);
    this.locks = new Locks(host);
    this.barrier = new Barrier(host);
    this.manifests = new ManifestSender(link);
  }

  /** As of the last exchange; its contact is 0 if this node has had none. */
  LinkState state() {
    return state;
  }

  /** Forgets the position, because another node of the site may send meanwhile. */
  void forget() {
    last = null;
  }

  Direction.Step step() {
    UpResponse lastResponse = last;
    if (link.records.isPaused()) {
      // Headquarters is told once, if it can be reached.
      if (!pauseAnnounced && state.getContact() > 0) {
        pauseAnnounced = true;
        exchange(UpRequest.newBuilder());
      }
      last = null;
      return Direction.Step.DONE;
    }
    pauseAnnounced = false;
    // A request without a page fetches the position. It is also made when the downlink has heard a
    // new time to confirm, because that may come from a new view, and only a response to the uplink
    // names the streams that manifests must list for it.
    if (lastResponse == null || link.wanted != lastWanted) {
      lastWanted = link.wanted;
      exchange(UpRequest.newBuilder());
      return Direction.Step.PREPARED;
    }
    Progress progress = lastResponse.getProgress();
    List<String> patterns = lastResponse.getRules().getUpList();
    UpRequest.Builder request = UpRequest.newBuilder();
    long now = host.now();
    if (Math.abs(now - erasuresSentAt) >= SECOND) {
      link.erasures
          .next(progress, link.session.site(), Provenance.HQ, Set.copyOf(patterns))
          .ifPresent(request::setErasures);
      erasuresSentAt = request.hasErasures() ? now : erasuresSentAt;
    }
    // The site cannot confirm a time that its own clock has not reached yet.
    long named = Math.max(lastResponse.getWanted(), link.wanted);
    long wanted = now < named ? 0 : named;

    ManifestSender.Batch manifestBatch = manifests.next(lastResponse, wanted);
    Sender.Reading reading =
        sender.read(
            progress,
            new Sender.Order(
                Provenance.HQ,
                patterns,
                0,
                progress.getResync(),
                fallback(progress),
                complete(lastResponse, wanted),
                link.up.pageBytes()));
    Page page = reading.page();
    boolean forked = page == null ? progress.getForkedCount() > 0 : page.getForkedCount() > 0;
    if (Math.abs(now - lossCheckedAt) >= HEARTBEAT || (page != null && page.getRestarted())) {
      link.records.noteLost(sender.lastLost(progress));
      lossCheckedAt = now;
    }
    // Only a position that agrees with this site's logs may release entries, or be remembered.
    if (!forked && (page == null || !page.getRestarted())) {
      link.outbox.release(
          lastResponse, reading.cursor(), cursor -> manifests.releasable(lastResponse, cursor));
      state = state.toBuilder().setProgress(progress).build();
      // After a failure, entries go without manifests, in case a manifest was its cause.
      if (manifestBatch.manifests() != null
          && Math.abs(now - manifestsIgnoredAt) >= HEARTBEAT
          && (page == null || link.up.failure().isEmpty())) {
        page =
            (page == null ? emptyPage(progress, patterns) : page.toBuilder())
                .setManifests(manifestBatch.manifests())
                .build();
      }
    }
    if (page != null) {
      request.setPage(page);
    }
    boolean due = Math.abs(now - state.getContact()) >= (forked ? FORKED_HEARTBEAT : HEARTBEAT);
    if (page == null
        && !request.hasErasures()
        && !due
        && !hasNews()
        && link.records.rules().equals(Optional.of(lastResponse.getRules()))) {
      return manifestBatch.more() ? Direction.Step.PREPARED : Direction.Step.DONE;
    }
    UpResponse response = exchange(request);
    boolean stored = page != null && response.getManifest() != lastResponse.getManifest();
    if (request.getPage().hasManifests() && !stored) {
      manifestsIgnoredAt = now;
    }
    return reading.page() != null || stored ? Direction.Step.MORE : Direction.Step.DONE;
  }

  /** A page that leaves the position as it is, and serves only to carry manifests. */
  private static Page.Builder emptyPage(Progress progress, List<String> patterns) {
    return Page.newBuilder()
        .setBase(Position.of(progress.getLanesList()).hash())
        .addAllPatterns(patterns)
        .addAllLanes(progress.getLanesList());
  }

  /**
   * The position from which a forked log can be sent again, instead of from its beginning. It is
   * the last one that this database has checked against its logs, so a restored backup holds one
   * from before the fork. Headquarters changes the progress's epoch whenever a log is sent again,
   * and a position of another epoch is not used.
   */
  private Position fallback(Progress progress) {
    Progress stored = link.records.state().getProgress();
    return stored.getEpoch() == progress.getEpoch()
        ? Position.of(stored.getLanesList())
        : Position.NONE;
  }

  /**
   * The time that the site is to confirm, with the writes that must be sent first. It is null if
   * headquarters has that confirmation already, or while the {@link Barrier} has not yet shown that
   * this node has the entries of all the site's nodes.
   */
  private Sender.@Nullable Complete complete(UpResponse lastResponse, long wanted) {
    if (wanted
        <= Position.of(lastResponse.getProgress().getLanesList())
            .complete(lastResponse.getRules().getUpList())) {
      barrier.reset();
      return null;
    }
    Sender.Complete reached = barrier.await(wanted);
    return reached == null ? null : new Sender.Complete(wanted, reached.versions());
  }

  /** Whether the report has changed so that headquarters should hear of it before the heartbeat. */
  private boolean hasNews() {
    Report.Builder now = link.monitor.report();
    return !now.getFailure().getType().equals(reported.getFailure().getType())
        || (now.hasErased() && !now.getErased().equals(reported.getErased()))
        || !now.getLost().equals(reported.getLost())
        || !now.getGap().equals(reported.getGap());
  }

  private UpResponse exchange(UpRequest.Builder request) {
    Report.Builder report = link.monitor.report().setSkew(state.getSkew());
    // What this page holds counts as sent, unless pages are being refused.
    boolean sent = request.getPage().getLanesCount() > 0 && link.up.failure().isEmpty();
    LinkStatus.Lag lag = link.monitor.lag(sent ? request.getPage().getLanesList() : link.lanes());
    report.setWaiting(lag.entries()).setOldest(lag.oldest());
    request.setVersion(Wire.VERSION).setReport(report);
    if (refusalsAsBehind < TRIES_BEHIND) {
      request.addAllSeen(writesAtHq);
    }
    last = null;
    UpResponse response;
    try {
      response = link.session.call("up", request.build(), UpResponse.parser());
    } catch (LinkException e) {
      refusalsAsBehind += e.type().equals(LinkException.BEHIND) ? 1 : 0;
      throw named(e, request.getPage());
    }
    OlderEnds.requireRecent(link.url(), response);
    long now = host.now();
    long skew = now - response.getTime();
    // A small change is taken for latency, so that the reported skew stays steady.
    if (Math.abs(skew - state.getSkew()) < MIN_SKEW) {
      skew = state.getSkew();
    }
    refusalsAsBehind = 0;
    writesAtHq = response.getAtList();
    reported = report.build();
    // The state keeps the last position that step() has checked against the logs. Only the list of
    // forked logs is taken from this response.
    Progress.Builder checked =
        (state.getContact() == 0 ? link.records.state() : state).getProgress().toBuilder();
    Progress theirs = response.getProgress();
    checked.clearForked().addAllForked(theirs.getResync() ? List.of() : theirs.getForkedList());
    state =
        LinkState.newBuilder()
            .setSite(link.session.site())
            .setContact(now)
            .setSkew(Math.abs(skew) < MIN_SKEW ? 0 : skew)
            .setProgress(checked)
            .build();
    link.records.adopt(response.getRules());
    link.records.noteAside(theirs.getAsideList());
    link.records.adoptFeedback(response);
    locks.adopt(response.getLocksList());
    link.records.adoptCorrectionLocks(response.getCorrectionLocksList());
    last = response;
    return response;
  }

  /**
   * Adds to a refusal the entry that has caused it. Headquarters cannot name the entry if it has
   * not read the request's body.
   */
  private LinkException named(LinkException refusal, Page page) {
    if (!refusal.type().equals(LinkException.TOO_LARGE)
        || !link.up.hasSmallestPages()
        || RefusedEntry.in(refusal.getMessage()).isPresent()) {
      return refusal;
    }
    return page.getItemsList().stream()
        .max(Comparator.comparingInt(Item::getSerializedSize))
        .map(item -> RefusedEntry.message(page, item, refusal.getMessage()))
        .map(message -> new LinkException(refusal.type(), message, refusal))
        .orElse(refusal);
  }
}
