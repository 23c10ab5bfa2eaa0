package io.parley.app.site.service.link;

import io.parley.app.site.LinkException;
import io.parley.app.site.Position;
import io.parley.app.site.Secret;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Lane;
import io.parley.app.site.proto.LinkState;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.service.transfer.ErasedContents;
import io.parley.app.site.service.transfer.ErasureSender;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.LinkSettings;
import io.parley.app.site.service.transfer.Receiver;
import io.parley.app.site.service.transfer.RegisterIndex;
import io.parley.app.site.service.transfer.RegisterReceiver;
import io.parley.app.site.service.transfer.Senders;
import io.parley.crdt.VersionVector;
import io.parley.group.Group;
import io.parley.node.group.SoleLease;
import io.parley.node.writer.Write;
import io.parley.replica.Entry;
import io.parley.replica.EntryFilter;
import io.parley.replica.Stamp;
import io.parley.replica.Store;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.replica.internal.stream.Patterns;
import io.parley.replica.internal.stream.StatementStreams;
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
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.random.RandomGenerator;

/**
 * Runs a site's link to headquarters at one of the site's nodes.
 *
 * <p>A <b>site</b> is a separate cluster, such as a shop, and it makes all requests. The link has
 * two {@link Direction}s: {@link Uplink} sends entries and erasures <b>up</b> to headquarters, and
 * {@link Downlink} fetches entries, erasures and registers <b>down</b>. The site's <b>rules</b>,
 * which headquarters defines, say which streams go each way.
 *
 * <p>The node that holds the lease of the {@link Outbox} is the <b>sender</b>, and runs both
 * directions. It stores its progress from time to time, so that the other nodes can show it. The
 * lease only saves work: two senders at once do no harm.
 *
 * <p>{@link LinkMonitor} describes the link's state, and {@link LocalWriteGuard} refuses writes
 * that conflict with the rules. Times are in microseconds. Thread-safe.
 */
public final class Link {
  private static final System.Logger LOG = System.getLogger(Link.class.getName());
  private static final long SECOND = TimeUnit.SECONDS.toMicros(1);

  /** How often the sender stores its progress for the other nodes, while that changes. */
  private static final long SHARE = 5 * SECOND;

  /** How often an idle sender stores that it is still connected. */
  private static final long SHARE_IDLE = 30 * SECOND;

  /** After so many failures a node lets the others try, because the fault may be its own. */
  private static final int TRIES_AT_ONE_NODE = 7;

  /** How long a node that has given up leaves the lease to the others. */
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
  final LinkMonitor monitor;
  final Direction up;
  final Direction down;

  /** The time up to which headquarters waits for this site's entries, as the downlink heard it. */
  volatile long wanted;

  private final Parts parts;
  private final Uplink uplink;
  private final OmissionScan omissions;
  private final LongSupplier restored;
  private volatile boolean sending;
  private volatile boolean paused;
  private volatile boolean stopped;
  private volatile List<Warning> warnings = List.of();

  // Only supervise() uses these fields.
  private final SoleLease lease;
  private CompletableFuture<?> write = CompletableFuture.completedFuture(null);
  private long sharedAt;
  private long yieldedAt;
  private String loggedFailure = "";

  /**
   * @param restored gives the time of the last restore, or 0
   */
  public Link(
      Host host,
      ErasureSender erasures,
      RegisterIndex index,
      Senders senders,
      Parts parts,
      LongSupplier restored) {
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
    this.monitor = new LinkMonitor(this, host, records, parts, omissions);
    this.up = new Direction(host.time(), this::isSending, uplink::step, parts.threads());
    Downlink downlink = new Downlink(this, host, new Receiver(host, senders, erasures.contents()));
    this.down = new Direction(host.time(), this::isReceiving, downlink::step, parts.threads());
    this.lease = new SoleLease(host::submit);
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

  /** Whether a node of this cluster has ever had a link to headquarters. */
  public static boolean hasRecords(Store store) {
    return LinkRecords.exist(store);
  }

  private boolean isSending() {
    return sending && !stopped;
  }

  /**
   * Whether the downlink may run. It waits for the first exchange of the uplink, which fetches the
   * rules and measures the clock skew that erasures need.
   */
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
    Optional<Failure> failure = paused ? Optional.empty() : LinkMonitor.failure(state());
    warnings = monitor.warningsOf(failure);
    String type = failure.map(Failure::getType).orElse("");
    if (sending && !paused && !type.equals(loggedFailure)) {
      loggedFailure = type;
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

  /** Headquarters, as the only cluster that must confirm this site's erasures. */
  private List<ErasedContents.Peer> peers() {
    return List.of(
        new ErasedContents.Peer(
            Provenance.HQ, List.of("**"), () -> erasures.after(state().getProgress().getErased())));
  }

  /**
   * Whether this node wants the lease. After too many failures it declines for {@link #HEAD_START},
   * so that a peer can take over. Differences of times are absolute, here and below, because the
   * clock may go back.
   */
  private boolean isMyTurn() {
    long now = host.now();
    if (up.tries() >= TRIES_AT_ONE_NODE && host.reports().hasLiveServer()) {
      yieldedAt = now;
      up.reset();
    }
    return Math.abs(now - yieldedAt) >= HEAD_START;
  }

  /**
   * Submits a write unless the previous one is under way. A later tick makes up for a skipped one.
   */
  private void submit(Write<?> next) {
    if (write.isDone()) {
      write = host.submit(next);
    }
  }

  /** Stores the state for the other nodes: at once for a new kind of failure, else at intervals. */
  private void share() {
    LinkState stored = records.state();
    LinkState now = state();
    long age = Math.abs(host.now() - sharedAt);
    boolean moved =
        !now.getProgress().equals(stored.getProgress())
            || !now.getFailure().equals(stored.getFailure());
    if (!now.getFailure().getType().equals(stored.getFailure().getType())
        || now.getProgress().getForkedCount() != stored.getProgress().getForkedCount()
        || now.getContact() - stored.getContact() >= SHARE_IDLE
        || (moved && age >= SHARE)) {
      sharedAt = host.now();
      submit(records.storing(now));
    }
  }

  /**
   * The current state. The sending node has it in memory, and the others read the stored record.
   */
  LinkState state() {
    LinkState stored = records.state();
    if (!sending) {
      return stored;
    }
    LinkState own = uplink.state();
    LinkState.Builder state = (own.getContact() > 0 ? own : stored).toBuilder().clearFailure();
    up.failure().or(down::failure).ifPresent(state::setFailure);
    return state.build();
  }

  URI url() {
    return parts.url();
  }

  long skew() {
    return uplink.state().getSkew();
  }

  /** When this site was last restored, or found that it has lost entries; or 0. */
  public long restored() {
    return Math.max(restored.getAsLong(), records.lost().getTime());
  }

  /** The time up to which entries may have expired before they could be sent; 0 if none have. */
  long unsentUntil() {
    return state().getProgress().getGap().getLatest();
  }

  /**
   * Returns a lookup that names headquarters for the manifests that it lacks. The entries that such
   * a manifest lists may expire, and could then never be listed again. The {@link Outbox} holds the
   * other streams.
   */
  public Function<Entry, List<String>> lacking(String stream) {
    long done =
        stream.equals(StatementStreams.MANIFESTS) ? records.manifestsDone() : Long.MAX_VALUE;
    return entry -> entry.timestamp() > done ? List.of(Provenance.HQ) : List.of();
  }

  /** The patterns of the streams that go up, or once did. */
  Set<String> patterns() {
    Set<String> all = new TreeSet<>(Position.of(lanes()).patterns());
    records.rules().ifPresent(rules -> all.addAll(rules.getUpList()));
    return all;
  }

  List<Lane> lanes() {
    return state().getProgress().getLanesList();
  }

  /** The link's status for users. It reads the store. */
  public LinkStatus status() {
    return monitor.status();
  }

  /**
   * Whether this node has heard from headquarters, or else has a live peer that may be the sender.
   */
  boolean hasContact() {
    return sending ? uplink.state().getContact() > 0 : host.reports().hasLiveServer();
  }

  /** Pauses the link in both directions, or resumes it. */
  public Write<Stamp> pausing(boolean pause) {
    return records.pausing(pause);
  }

  public LocalWriteGuard guard() {
    return new LocalWriteGuard(host, records, registers);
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

  /** The warnings as of the last {@link #supervise}. */
  public List<Warning> warnings() {
    return warnings;
  }

  /** Begins no further request. */
  public void stop() {
    stopped = true;
  }
}
