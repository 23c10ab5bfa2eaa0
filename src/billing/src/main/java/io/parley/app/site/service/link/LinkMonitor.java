package io.parley.app.site.service.link;

import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Lane;
import io.parley.app.site.proto.LinkState;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Received;
import io.parley.crdt.VersionVector;
import io.parley.node.state.ArchivedCounts;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import io.parley.replica.internal.Provenance;
import io.parley.text.internal.Warning;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes the state of a site's {@link Link}: as a status and warnings for the site's users, and
 * as a report for headquarters. It changes nothing. Thread-safe.
 */
record LinkMonitor(
    Link link, Host host, LinkRecords records, Link.Parts parts, OmissionScan omissions) {
  /** A link without contact for this long no longer counts as connected. */
  private static final long SILENCE = TimeUnit.SECONDS.toMicros(75);

  /** The warnings in the status of the node. */
  List<Warning> warningsOf(Optional<Failure> failure) {
    Stream<Warning> problems =
        Stream.concat(
                failure.map(one -> "link: " + one.getMessage()).stream(),
                omissions.warning().stream())
            .map(message -> new Warning("site-link-problem", message));
    Stream<Warning> corrections =
        records.hqCorrections().stream().flatMap(one -> one.warnings(host.now()).stream());
    return Stream.concat(problems, corrections).toList();
  }

  /** The link's last failure, or else a failure that stands for a forked log. */
  static Optional<Failure> failure(LinkState state) {
    if (state.hasFailure() || state.getProgress().getForkedCount() == 0) {
      return Optional.of(state.getFailure()).filter(one -> state.hasFailure());
    }
    return Optional.of(
        Failure.newBuilder()
            .setType(LinkException.FORKED)
            .setMessage(
                "The log of %s differs from what this site has sent, as after a restore from a backup. Nothing goes up until an administrator of headquarters resyncs the site"
                    .formatted(String.join(" and ", state.getProgress().getForkedList())))
            .build());
  }

  /**
   * Counts the entries that have yet to go up after the cursors of these lanes, and finds the
   * oldest.
   */
  LinkStatus.Lag lag(List<Lane> lanes) {
    List<String> patterns =
        records.rules().<List<String>>map(Rules::getUpList).orElse(List.of("**"));
    if (patterns.isEmpty()) {
      return new LinkStatus.Lag(0, 0);
    }
    ReplicaState state = host.state();
    VersionVector cursor = Position.of(lanes).cursor(patterns).minimum(state.version());
    EntryFilter filter = Position.filter(patterns);
    ArchivedCounts.Estimate archived = host.log().counts().after(cursor, filter);
    // Entries before the cuts have left the database, so only the archive's counts cover them.
    VersionVector local = cursor.merge(state.cuts());
    long oldest =
        state.version().above(local).entrySet().stream()
            .flatMap(
                end ->
                    host
                        .localIndex()
                        .headers(filter, end.getKey(), local.get(end.getKey()), end.getValue(), 1)
                        .stream())
            .mapToLong(Entry::timestamp)
            .reduce(archived.oldest(), Math::min);
    return oldest == Long.MAX_VALUE
        ? new LinkStatus.Lag(0, 0)
        : new LinkStatus.Lag(parts.lag().applyAsLong(cursor, filter) + archived.entries(), oldest);
  }

  /** What the site tells headquarters about itself. The caller adds the lag and the clock skew. */
  Report.Builder report() {
    Progress received = Received.from(host.records(), Provenance.HQ).progress();
    Report.Builder report =
        Report.newBuilder()
            .setPaused(records.isPaused())
            .setSpared(received.getSpared())
            .setHasManifests(true);
    if (records.lost().getLatest() > 0) {
      report.setLost(records.lost());
    }
    if (received.hasGap()) {
      report.setGap(received.getGap());
    }
    // Ask after the progress was read, so that the answer covers all erasures in that progress.
    if (parts.erased().getAsBoolean()) {
      report.setErased(received.getErased()).setErasedRelayed(received.getErasuresRepeated());
    }
    // A single failure is not worth reporting. Nor is a failed authentication, because it is over
    // if this report arrives.
    Stream.of(link.up, link.down)
        .flatMap(one -> one.failure().filter(failure -> one.tries() > 1).stream())
        .filter(one -> !one.getType().equals(LinkException.UNAUTHENTICATED))
        .findFirst()
        .ifPresent(report::setFailure);
    return report;
  }

  LinkStatus status() {
    LinkState state = link.state();
    Optional<Rules> rules = records.rules();
    Failure failure = failure(state).orElse(null);
    return new LinkStatus(
        parts.url(),
        state.getSite().isEmpty() ? null : state.getSite(),
        stateOf(state, failure),
        rules.orElse(null),
        link.outbox.group(rules).flatMap(group -> group.placement().owner(0)).orElse(null),
        state.getContact(),
        state.getSkew(),
        lag(state.getProgress().getLanesList()),
        failure,
        state.getProgress(),
        Received.from(host.records(), Provenance.HQ).progress(),
        records.lost(),
        omissions.result(),
        records.hqCorrections().orElse(null));
  }

  private LinkStatus.State stateOf(LinkState state, @Nullable Failure failure) {
    if (records.isPaused()) {
      return LinkStatus.State.PAUSED;
    }
    if (failure != null) {
      return switch (failure.getType()) {
        case LinkException.UNREACHABLE -> LinkStatus.State.OFFLINE;
        case LinkException.FORKED -> LinkStatus.State.FORKED;
        default -> LinkStatus.State.FAILING;
      };
    }
    return link.hasContact() && host.now() - state.getContact() < SILENCE
        ? LinkStatus.State.CONNECTED
        : LinkStatus.State.CONNECTING;
  }
}
