package io.parley.app.site.service.hub;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.parley.app.site.LinkException;
import io.parley.app.site.OlderEnds;
import io.parley.app.site.Position;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.EnrolRequest;
import io.parley.app.site.proto.Failure;
import io.parley.app.site.proto.Page;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.proto.SiteAccess;
import io.parley.app.site.proto.SiteKey;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.transfer.ErasureReceiver;
import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Locks;
import io.parley.app.site.service.transfer.Received;
import io.parley.app.site.service.transfer.Receiver;
import io.parley.app.site.service.transfer.RegisterIndex;
import io.parley.app.site.service.transfer.RegisterSender;
import io.parley.app.site.service.transfer.Sender;
import io.parley.app.site.service.transfer.SiteFeedback;
import io.parley.app.site.service.transfer.Source;
import io.parley.crdt.Origin;
import io.parley.head.KeyNames;
import io.parley.node.config.LimitSettings;
import io.parley.node.writer.Write;
import io.parley.replica.Changes;
import io.parley.replica.Entry;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Provenance;
import io.parley.tlog.VerifierKey;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Serves the requests of sites at headquarters. A <b>site</b> is a separate cluster, and makes
 * three kinds of request: {@link #enrol} exchanges its token for a credential, {@link #up} brings
 * its entries and erasures, and {@link #down} is a long poll for the entries, erasures and
 * registers that it gets.
 *
 * <p>Any node of headquarters can take any request, because each site's progress is replicated.
 * Thread-safe.
 */
public final class Hub {
  /** The most bytes of requests that may wait for a worker. */
  private static final int MAX_QUEUED_BYTES = 64 << 20;

  /**
   * The most bytes of received entries that may wait for the node's writer, so that local writes
   * are not delayed by more.
   */
  private static final int WRITING_BYTES = 512 * 1024;

  private static final int MIN_PAGE_BYTES = 1024;

  private final Sites sites;
  private final Host host;
  private final Executor workers;
  private final Sender sender;
  private final Receiver receiver;
  private final RegisterSender registers;
  private final Locks locks;
  private final ManifestReceiver manifests;
  private final SiteHolds holds;
  private final Polls polls;
  private final Semaphore queued = new Semaphore(MAX_QUEUED_BYTES);
  private final Semaphore writing = new Semaphore(WRITING_BYTES, true);

  /**
   * @param workers have a few threads, which may block
   */
  public Hub(Sites sites, RegisterIndex index, Executor workers) {
    this.sites = sites;
    this.host = sites.host;
    this.workers = workers;
    this.sender = new Sender(host);
    this.receiver = new Receiver(host, sites.senders, sites.contents);
    this.locks = new Locks(host);
    this.manifests = sites.manifests;
    this.registers = new RegisterSender(host, index);
    this.holds = new SiteHolds(sites);
    this.polls = new Polls(workers, host.time());
  }

  /**
   * Throws a {@link LinkException} unless a secret is a site's current one.
   *
   * @param token whether it must be the token, and not the credential
   */
  public Site authenticate(Secret secret, boolean token) {
    Site site = sites.directory.find(secret.site()).orElseThrow(Credentials::unknown);
    SiteAccess access = sites.credentials.of(site.name());
    Credentials.require(access, token ? access.getTokenHash() : access.getCredentialHash(), secret);
    return site;
  }

  /** Authenticates a site, and refuses it if its definition has a problem. */
  private Site served(Secret credential) {
    Site site = authenticate(credential, false);
    if (site.problem() != null) {
      throw new LinkException(
          LinkException.CONFLICT,
          "Headquarters cannot serve site %s: %s".formatted(site.name(), site.problem()));
    }
    return site;
  }

  /** The largest body of a request. */
  public int maxBodyBytes() {
    return LimitSettings.maxSiteBodyBytes(host.data().settings());
  }

  private <M> CompletableFuture<byte[]> serve(
      Parser<M> parser, byte[] body, Function<M, CompletableFuture<? extends MessageLite>> work) {
    int weight = Math.min(body.length, MAX_QUEUED_BYTES);
    if (!queued.tryAcquire(weight)) {
      throw new LinkException(LinkException.BUSY, "Headquarters is busy with other sites");
    }
    // A body may be compressed, and may expand to eight times the limit of a request.
    int max = (int) Math.min(Wire.MAX_BYTES, 8L * maxBodyBytes());
    return CompletableFuture.completedFuture(body)
        .thenComposeAsync(
            bytes -> {
              queued.release(weight);
              return work.apply(Wire.decode(parser, bytes, max)).thenApply(Wire::encode);
            },
            workers);
  }

  /** Uses up a token. Repeating the request is harmless. */
  public CompletableFuture<byte[]> enrol(Secret token, byte[] body) {
    return serve(
        EnrolRequest.parser(),
        body,
        request -> {
          Wire.requireVersion(request.getVersion());
          Site site = authenticate(token, true);
          requireValid(request);
          return host.submit(
              Host.atomic(
                  batch -> {
                    if (Credentials.enrol(batch, token, request.getCredentialHash())) {
                      PinnedKeys.pin(batch, site.name(), request.getKeysList());
                    }
                    return site.rules();
                  },
                  0));
        });
  }

  private static void requireValid(EnrolRequest request) {
    try {
      var _ = Wire.hash(request.getCredentialHash());
      for (SiteKey key : request.getKeysList()) {
        VerifierKey parsed = VerifierKey.parse(key.getVkey());
        if (parsed.type() != VerifierKey.Type.SIGNATURE
            || !parsed.name().equals(KeyNames.node(Origin.requireNodeId(key.getSigner())))) {
          throw new IllegalArgumentException("key: got " + parsed.name() + ", want that of a node");
        }
      }
    } catch (IllegalArgumentException e) {
      throw new LinkException(LinkException.INVALID, "enrolment: " + e.getMessage(), e);
    }
  }

  /** Takes a site's erasures and entries, and responds with its position. */
  public CompletableFuture<byte[]> up(Secret credential, byte[] body) {
    return serve(UpRequest.parser(), body, request -> up(credential, request));
  }

  private CompletableFuture<UpResponse> up(Secret credential, UpRequest request) {
    Wire.requireVersion(request.getVersion());
    Site site = served(credential);
    hear(site, request.getReport());
    // Without these writes, this node has an old position, and would take entries a second time.
    if (!host.hasAll(Wire.vector(request.getSeenList()))) {
      throw new LinkException(
          LinkException.BEHIND,
          "Node %s of headquarters has yet to get what this site has sent to another"
              .formatted(host.self()));
    }
    Rules rules = site.rules();
    Source source =
        new Source(
            site.name(),
            rules.getUpList(),
            request.getReport().getSkew(),
            rules.getBytesPerDay(),
            true,
            rules.getCorrections());
    if (request.hasErasures()) {
      new ErasureReceiver(host).receive(source, request.getErasures(), rules.getKeepsCopies());
    }
    CompletableFuture<Received> stored =
        request.hasPage()
            ? store(credential, source, request.getPage())
            : CompletableFuture.completedFuture(Received.from(host.records(), site.name()));
    long wanted = sites.completeness.wanted(site);
    // The list stays while the quota is used up, because a site takes an empty one to mean that its
    // manifests are not needed.
    List<String> listed = wanted > 0 ? sites.completeness.listed(site) : List.of();
    List<String> locked = locks(rules, request.getReport());
    List<String> uncorrectable =
        rules.getCorrections()
            ? Locks.narrowed(host.correctionLocks(), rules.getUpList())
            : List.of();
    UpResponse.Builder response =
        UpResponse.newBuilder().setFeedback(SiteFeedback.of(host.records(), site.name()));
    return stored.thenApply(
        received ->
            response
                .setRules(rules)
                .setTime(host.now())
                .setProgress(received.progress())
                .addAllAt(Wire.refs(received.writes()))
                .addAllStable(Wire.refs(host.reports().stable()))
                .setWanted(wanted)
                .addAllListed(listed)
                .setManifest(listed.isEmpty() ? 0 : manifests.of(site.name()).getLast())
                .addAllLocks(locked)
                .addAllCorrectionLocks(uncorrectable)
                .build());
  }

  /** Records a site's call. If the site is too old, its status shows the refusal that it gets. */
  private void hear(Site site, Report report) {
    LinkException refusal = OlderEnds.refusal(site.name(), report).orElse(null);
    if (refusal == null) {
      sites.contacts.heard(site.name(), report);
      return;
    }
    Failure.Builder failure =
        Failure.newBuilder()
            .setType(refusal.type())
            .setMessage(refusal.getMessage())
            .setSince(report.hasFailure() ? report.getFailure().getSince() : host.now());
    sites.contacts.heard(site.name(), report.toBuilder().clearErased().setFailure(failure).build());
    throw refusal;
  }

  /**
   * The erasure locks to send to a site. They wait until the site has confirmed all erasures,
   * because a lock that arrived first would block an earlier erasure.
   */
  private List<String> locks(Rules rules, Report report) {
    List<String> all = locks.within(rules.getUpList());
    return all.isEmpty()
            || !report.hasErased()
            || !sites.erasures.after(report.getErased()).isEmpty()
        ? List.of()
        : all;
  }

  private CompletableFuture<Received> store(Secret credential, Source source, Page page) {
    Consumer<WriteBatch> pin;
    try {
      long issued = sites.credentials.of(source.name()).getIssued();
      pin = sites.keys.check(source.name(), page, issued);
      if (page.hasManifests() && manifests.accepts(source)) {
        pin =
            pin.andThen(sites.keys.check(source.name(), page.getManifests(), issued))
                .andThen(manifests.receiving(source, page.getManifests()));
      }
    } catch (IllegalArgumentException e) {
      throw new LinkException(LinkException.INVALID, "page: " + e.getMessage(), e);
    }
    // The site may be revoked while its page waits.
    Write<Received> write =
        receiver.receiving(source, page, pin.andThen(batch -> served(credential)));
    int weight = Math.min(write.bytes(), WRITING_BYTES);
    writing.acquireUninterruptibly(weight);
    try {
      return receiver.submit(write).whenComplete((received, failure) -> writing.release(weight));
    } catch (RuntimeException e) {
      writing.release(weight);
      throw e;
    }
  }

  /** Responds with erasures, entries and registers, if need be after waiting for some. */
  public CompletableFuture<byte[]> down(Secret credential, byte[] body) {
    return serve(
        DownRequest.parser(),
        body,
        request -> {
          Wire.requireVersion(request.getVersion());
          OlderEnds.requireRecent(credential.site(), request);

          return request.getWait()
              ? polls.add(
                  served(credential).rules(),
                  () -> find(credential, request),
                  () -> isOutdated(credential, request))
              : CompletableFuture.completedFuture(find(credential, request).response());
        });
  }

  /** Whether a poll must end, because its site has lost its access or has something to learn. */
  private boolean isOutdated(Secret credential, DownRequest request) {
    try {
      return isNew(authenticate(credential, false), request);
    } catch (LinkException e) {
      return true;
    }
  }

  /** Whether the site has yet to learn its current rules, or a later time to confirm. */
  private boolean isNew(Site site, DownRequest request) {
    return !site.rules().equals(request.getRules())
        || sites.completeness.wanted(site) > request.getWanted();
  }

  private Polls.Found find(Secret credential, DownRequest request) {
    Site site = served(credential);
    Rules rules = site.rules();
    DownResponse.Builder response =
        DownResponse.newBuilder().setRules(rules).setWanted(sites.completeness.wanted(site));
    if (isNew(site, request)) {
      return new Polls.Found(response.build(), false, false);
    }
    // An erasure concerns the site in every stream that goes either way, or has once gone up.
    Set<String> shared = new TreeSet<>(rules.getUpList());
    shared.addAll(rules.getDownList());
    Received received = Received.from(host.records(), site.name());
    shared.addAll(received.position().patterns());
    sites
        .erasures
        .next(request.getProgress(), Provenance.HQ, site.name(), shared)
        .ifPresent(response::setErasures);
    int bytes = Math.max(MIN_PAGE_BYTES, Math.min(Sender.PAGE_BYTES, request.getPageBytes()));
    long enrolled = sites.credentials.of(site.name()).getEnrolled();
    // Entries are set aside at headquarters, so that list joins the site's progress. The order says
    // that expiries from before the site's enrolment are no gap, that a forked log of headquarters
    // is sent again from its beginning without an administrator, and that the site awaits no time.
    Sender.Reading reading =
        sender.read(
            request.getProgress().toBuilder()
                .addAllAside(received.progress().getAsideList())
                .build(),
            new Sender.Order(
                site.name(), rules.getDownList(), enrolled, true, Position.NONE, null, bytes));
    holds.note(site, reading.cursor());
    Optional.ofNullable(reading.page()).ifPresent(response::setPage);
    if (request.hasRegisters() && rules.getRegistersCount() > 0) {
      // A node that lags may lack a register, and the site would take that for a deletion.
      if (host.state().isReconciled()
          && host.hasAll(Wire.vector(request.getRegisters().getSeenList()))) {
        registers.next(request, rules.getRegistersList(), bytes).ifPresent(response::setRegisters);
      } else {
        response.setBehind(true);
      }
    }
    return new Polls.Found(
        response.build(),
        !response.hasErasures() && !response.hasPage() && !response.hasRegisters(),
        reading.more() || response.getBehind());
  }

  /** Returns a lookup of the sites that have yet to receive an entry of a stream. */
  public Function<Entry, List<String>> lacking(String stream) {
    return holds.lacking(stream);
  }

  /** Takes note of a commit, without blocking. */
  public void committed(Changes changes) {
    sites.contents.committed(changes);
    polls.committed(changes);
  }

  /** Call it once a second, from one thread at a time. Without sites it costs no query. */
  public void tick() {
    polls.tick();
    if (!sites.isEmpty()) {
      sites.contacts.share(name -> sites.directory.find(name).isPresent());
      sites.contents.forget(sites::peers);
    }
  }

  /** Ends the requests that wait. */
  public void stop() {
    polls.stop();
  }
}
