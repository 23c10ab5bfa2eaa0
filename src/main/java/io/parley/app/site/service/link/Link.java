package io.parley.app.site.service.link;

import io.parley.access.ForbiddenException;
import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.Secret;
import io.parley.app.site.exchange.ErasedContents;
import io.parley.app.site.exchange.ErasureRepeat;
import io.parley.app.site.exchange.ErasureSender;
import io.parley.app.site.exchange.Received;
import io.parley.app.site.exchange.RegisterIndex;
import io.parley.app.site.exchange.RegisterReceiver;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Lane;
import io.parley.app.site.proto.LinkState;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.Host;
import io.parley.crdt.VersionVector;
import io.parley.entry.Original;
import io.parley.group.Group;
import io.parley.node.config.LinkSettings;
import io.parley.node.group.SoleLease;
import io.parley.node.state.ArchivedCounts;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.ReplicaState;
import io.parley.replica.Stamp;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Patterns;
import io.parley.replica.internal.Provenance;
import io.parley.text.internal.Warning;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A site's link at one of its nodes. One node at a time connects, but nothing depends on that.
 * Thread-safe.
 */
public final class Link {
  private static final System.Logger LOG = System.getLogger(Link.class.getName());
  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);

  /** How often the sender tells the other nodes of its progress, and that it is connected. */
  private static final long SHARE = 5 * SECOND;

  private static final long SHARE_IDLE = 30 * SECOND;
  private static final long SILENCE = 75 * SECOND;

  /** After so many failures a node lets the others try, because the fault may be its own. */
  private static final int TRIES_AT_ONE_NODE = 7;

  private static final long HEAD_START = 3 * SECOND;

  /**
   * What only a site needs of its node.
   *
   * @param token reads the site's token, or throws a {@link LinkException}
   * @param lag counts the selected entries after a cursor
   * @param erased whether all erasures are finished in this cluster
   * @param threads gives each task a thread at once
   */
  public record Parts(
      URI url,
      Transport transport,
      Supplier<Secret> token,
      ToLongBiFunction<VersionVector, EntryFilter> lag,
      BooleanSupplier erased,
      RandomGenerator random,
      Executor threads) {}

  final Host host;
  final LinkRecords records;
  final Session session;
  final Outbox outbox;
  final ErasureSender erasures;
  final RegisterReceiver registers;
  final Direction up;
  final Direction down;

  /** The time up to which headquarters waits for this site's entries. */
  volatile long wanted;

  private final Parts parts;
  private final Uplink uplink;
  private final OmissionScan omissions;
  private final LongSupplier restored;
  private volatile boolean sending;
  private volatile boolean paused;
  private volatile boolean stopped;
  private volatile List<Warning> warnings = List.of();

  // For supervise alone.
  private final SoleLease lease;
  private CompletableFuture<?> write = CompletableFuture.completedFuture(null);
  private long shared;
  private long resting;
  private String logged = "";

  /**
   * @param restored gives the time of the last restore, or 0
   */
  public Link(
      Host host, ErasureSender erasures, RegisterIndex index, Parts parts, LongSupplier restored) {
    this.restored = restored;
    this.host = host;
    this.parts = parts;
    this.records = new LinkRecords(host);
    this.session = new Session(host, parts.transport(), this::token, parts.random());
    this.outbox = new Outbox(host);
    this.erasures = erasures;
    this.registers = new RegisterReceiver(host, index);
    this.uplink = new Uplink(this);
    this.omissions = new OmissionScan(this);
    this.up = new Direction(host.time(), this::isSending, uplink::step, parts.threads());
    this.down =
        new Direction(host.time(), this::isReceiving, new Downlink(this)::step, parts.threads());
    this.lease =
        new SoleLease(
            change ->
                host.submit(
                    Host.atomic(
                        batch -> {
                          change.accept(batch);
                          return true;
                        },
                        0)));
  }

  private Secret token() {
    if (!host.views().definitions().all("site").isEmpty()) {
      throw new LinkException(
          LinkStatus.LOCAL,
          "This cluster has sites, and so cannot be one. Delete them, or remove "
              + LinkSettings.URL.name());
    }
    return parts.token().get();
  }

  /** Pauses the link of a restored copy. It then starts without any call to headquarters. */
  public static void isolate(WriteBatch batch) {
    LinkRecords.pause(batch, true);
  }

  private boolean isSending() {
    return sending && !stopped;
  }

  /** The first exchange upwards gives the rules, and measures the clock that erasures need. */
  boolean isReceiving() {
    return isSending() && !paused && uplink.state().getContact() > 0 && records.rules().isPresent();
  }

  /** Keeps the lease, and starts what is due. Call it once a second, from one thread at a time. */
  public void supervise() {
    Optional<Rules> rules = records.rules();
    Group group = outbox.group(rules).orElse(null);
    if (paused != records.isPaused()) {
      paused = !paused;
      up.reset();
      down.reset();
    }
    if (group == null) {
      submit(outbox.creating(rules));
    } else {
      sending = lease.keep(group, host.self(), isMyTurn());
    }
    if (sending) {
      share();
    } else {
      uplink.forget();
    }
    up.tick();
    down.tick();
    Optional<Failure> failure = paused ? Optional.empty() : failure(state());
    warnings = warningsOf(failure);
    String type = failure.map(Failure::getType).orElse("");
    if (sending && !paused && !type.equals(logged)) {
      logged = type;
      failure.ifPresentOrElse(
          one ->
              LOG.log(
                  System.Logger.Level.WARNING,
                  "The link to headquarters fails: " + one.getMessage()),
          () ->
              LOG.log(System.Logger.Level.INFO, "The link to headquarters has no error any more"));
    }
    if (sending) {
      erasures.contents().forget(this::peers);
    }
    rules.ifPresent(omissions::step);
  }

  private List<Warning> warningsOf(Optional<Failure> failure) {
    Stream<Warning> problems =
        Stream.concat(
                failure.map(one -> "link: " + one.getMessage()).stream(),
                omissions.warning().stream())
            .map(message -> new Warning("site-link-problem", message));
    Stream<Warning> corrections =
        records.hqCorrections().stream().flatMap(one -> one.warnings(host.now()).stream());
    return Stream.concat(problems, corrections).toList();
  }

  private List<ErasedContents.Peer> peers() {
    return List.of(
        new ErasedContents.Peer(
            Provenance.HQ, List.of("**"), () -> erasures.after(state().getProgress().getErased())));
  }

  private boolean isMyTurn() {
    long now = host.now();
    if (up.tries() >= TRIES_AT_ONE_NODE && host.reports().hasLivePeer()) {
      resting = now;
      up.reset();
    }
    return Math.abs(now - resting) >= HEAD_START;
  }

  private void submit(Write<?> next) {
    if (write.isDone()) {
      write = host.submit(next);
    }
  }

  private void share() {
    LinkState stored = records.state();
    LinkState now = state();
    long age = Math.abs(host.now() - shared);
    boolean moved =
        !now.getProgress().equals(stored.getProgress())
            || !now.getFailure().equals(stored.getFailure());
    if (!now.getFailure().getType().equals(stored.getFailure().getType())
        || now.getProgress().getForkedCount() != stored.getProgress().getForkedCount()
        || now.getContact() - stored.getContact() >= SHARE_IDLE
        || (moved && age >= SHARE)) {
      shared = host.now();
      submit(records.storing(now));
    }
  }

  /** The sender has a later one than the record. */
  private LinkState state() {
    LinkState stored = records.state();
    if (!sending) {
      return stored;
    }
    LinkState own = uplink.state();
    LinkState.Builder state = (own.getContact() > 0 ? own : stored).toBuilder().clearFailure();
    up.failure().or(down::failure).ifPresent(state::setFailure);
    return state.build();
  }

  private static Optional<Failure> failure(LinkState state) {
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

  long skew() {
    return uplink.state().getSkew();
  }

  /** When this site was last restored, or found that it has lost entries; or 0. */
  public long restored() {
    return Math.max(restored.getAsLong(), records.lost().getTime());
  }

  /** Entries until this time may have been gone before they could be sent; or 0. */
  long unsentUntil() {
    return state().getProgress().getGap().getLatest();
  }

  /** Those that go up, or once did. */
  Set<String> patterns() {
    Set<String> all = new TreeSet<>(Position.of(lanes()).patterns());
    records.rules().ifPresent(rules -> all.addAll(rules.getUpList()));
    return all;
  }

  List<Lane> lanes() {
    return state().getProgress().getLanesList();
  }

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
    VersionVector local = cursor.merge(state.cuts());
    long oldest =
        state.version().above(local).entrySet().stream()
            .flatMap(
                end ->
                    host
                        .log()
                        .local()
                        .headers(filter, end.getKey(), local.get(end.getKey()), end.getValue(), 1)
                        .stream())
            .mapToLong(Entry::timestamp)
            .reduce(archived.oldest(), Math::min);
    return oldest == Long.MAX_VALUE
        ? new LinkStatus.Lag(0, 0)
        : new LinkStatus.Lag(parts.lag().applyAsLong(cursor, filter) + archived.entries(), oldest);
  }

  /** All but the lag and the skew. */
  Report.Builder report() {
    Progress received = Received.from(host.records(), Provenance.HQ).progress();
    Report.Builder report =
        Report.newBuilder()
            .setPaused(records.isPaused())
            .setSpared(received.getSpared())
            .setHasManifests(host.hasManifests());
    if (records.lost().getLatest() > 0) {
      report.setLost(records.lost());
    }
    if (received.hasGap()) {
      report.setGap(received.getGap());
    }
    // Read after the progress, so that it includes those erasures.
    if (parts.erased().getAsBoolean()) {
      report
          .setErased(received.getErased())
          .setErasedRelayed(!ErasureRepeat.lacksRelayed(received));
    }
    // A single failure is not worth reporting, and a request that arrives has been authenticated.
    Stream.of(up, down)
        .flatMap(one -> one.failure().filter(failure -> one.tries() > 1).stream())
        .filter(one -> !one.getType().equals(LinkException.UNAUTHENTICATED))
        .findFirst()
        .ifPresent(report::setFailure);
    return report;
  }

  /** It reads the store. */
  public LinkStatus status() {
    LinkState state = state();
    Optional<Rules> rules = records.rules();
    Failure failure = failure(state).orElse(null);
    return new LinkStatus(
        parts.url(),
        state.getSite().isEmpty() ? null : state.getSite(),
        stateOf(state, failure),
        rules.orElse(null),
        outbox.group(rules).flatMap(group -> group.placement().owner(0)).orElse(null),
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
    boolean heard = sending ? uplink.state().getContact() > 0 : host.reports().hasLivePeer();
    return heard && host.now() - state.getContact() < SILENCE
        ? LinkStatus.State.CONNECTED
        : LinkStatus.State.CONNECTING;
  }

  /** Pauses the link in both directions, or resumes it. */
  public Write<Stamp> pausing(boolean pause) {
    return records.pausing(pause);
  }

  /** Refuses a local write of a register that headquarters sends. */
  public void requireOwn(String register, boolean deletion) {
    // Registers that the site had before must be deleted for their prefix to be taken over.
    List<String> prefixes =
        deletion
            ? registers.accepted()
            : records.rules().<List<String>>map(Rules::getRegistersList).orElse(List.of());
    if (prefixes.stream().anyMatch(register::startsWith)) {
      throw new ForbiddenException(
          "register: got \"%s\", which comes from headquarters. Change it there"
              .formatted(register));
    }
  }

  /** Refuses the correction of an event unless headquarters would end with the same result. */
  public void requireCorrectable(Entry event) {
    String stream = event.stream();
    Rules rules = records.rules().orElse(null);
    String cause = null;
    if (rules == null) {
      cause = "this site has yet to get its rules from headquarters";
    } else if (Original.writer(Provenance.HQ).equals(event.attributes().writer())) {
      cause = "the event came from headquarters. Correct it there";
    } else if (!event.hasBody()
        && Patterns.anyCovers(
            Received.from(host.records(), Provenance.HQ).position().patterns(), stream)) {
      cause = "the event's body is gone, and it may have come from headquarters";
    } else if (Patterns.anyCovers(rules.getUpList(), stream) && !rules.getCorrections()) {
      cause = "it goes to headquarters, and this site's rules there lack up.corrections";
    } else if (Patterns.anyCovers(records.correctionLocks(), stream)) {
      cause = "it goes to headquarters, which forbids its corrections";
    }
    if (cause != null) {
      throw new ForbiddenException(
          "stream \"%s\": the correction is refused, because %s".formatted(stream, cause));
    }
  }

  /** Until when this site may have corrected a stream at headquarters and forgotten it; or 0. */
  public long forgottenUntil(String stream) {
    boolean corrects = records.rules().filter(Rules::getCorrections).isPresent();
    return corrects && sends(host, stream) ? restored() : 0;
  }

  /** Until when headquarters may have entries of a stream that this site has lost; or 0. */
  public long lostUntil(String stream) {
    return sends(host, stream) ? records.lost().getLatest() : 0;
  }

  /** Whether this cluster has ever been a site, whatever this node's settings are. */
  public static boolean hasRules(Host host) {
    return new LinkRecords(host).rules().isPresent();
  }

  /** Whether this cluster is a site that sends a stream, or has sent it. */
  public static boolean sends(Host host, String stream) {
    LinkRecords records = new LinkRecords(host);
    return records.rules().filter(one -> Patterns.anyCovers(one.getUpList(), stream)).isPresent()
        || Patterns.anyCovers(
            Position.of(records.state().getProgress().getLanesList()).patterns(), stream);
  }

  /** As of the last {@link #supervise}. */
  public List<Warning> warnings() {
    return warnings;
  }

  /** Begins no further request. */
  public void stop() {
    stopped = true;
  }
}
