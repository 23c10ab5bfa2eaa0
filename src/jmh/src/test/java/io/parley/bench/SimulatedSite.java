package io.parley.bench;

import com.google.protobuf.ByteString;
import io.parley.app.site.Position;
import io.parley.app.site.Secret;
import io.parley.app.site.Wire;
import io.parley.app.site.proto.DownRequest;
import io.parley.app.site.proto.DownResponse;
import io.parley.app.site.proto.EnrolRequest;
import io.parley.app.site.proto.ErasureMark;
import io.parley.app.site.proto.Progress;
import io.parley.app.site.proto.RegisterState;
import io.parley.app.site.proto.Report;
import io.parley.app.site.proto.Rules;
import io.parley.app.site.proto.UpRequest;
import io.parley.app.site.proto.UpResponse;
import io.parley.app.site.service.transfer.Sender;
import io.parley.replica.Entry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Makes the requests of a real site: one at a time upwards, and a poll downwards. It takes no
 * registers or erasures. Only the thread of its {@link Shared#loop} may use it.
 */
final class SimulatedSite {
  private static final long HEARTBEAT = TimeUnit.SECONDS.toNanos(15);
  private static final long MAX_BACKOFF_SECONDS = 15;

  /**
   * What all sites have in common.
   *
   * @param delivered takes the microseconds from an entry's timestamp to its confirmation
   */
  record Shared(Executor loop, LongConsumer delivered, Consumer<Throwable> failed) {}

  /** The requests upwards, or those downwards. */
  private final class Direction {
    private boolean open;
    private int failures;
    private long retry = System.nanoTime();

    boolean isDue() {
      return !open && System.nanoTime() - retry >= 0;
    }

    <M> void await(CompletableFuture<M> response, Consumer<M> then) {
      open = true;
      var _ =
          response
              .thenAcceptAsync(then, shared.loop())
              .whenCompleteAsync((none, failure) -> ended(failure), shared.loop());
    }

    private void ended(@Nullable Throwable failure) {
      open = false;
      if (failure == null) {
        failures = 0;
        step();
      } else if (equals(up) || equals(down)) {
        long seconds = Math.min(MAX_BACKOFF_SECONDS, 1L << Math.min(failures++, 4));
        retry = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        shared.failed().accept(failure);
      }
    }
  }

  private final Shared shared;
  private final Secret token;
  private final Secret credential;
  private final SalesLog log;
  private @Nullable SiteCalls calls;
  private Direction up = new Direction();
  private Direction down = new Direction();
  private @Nullable Rules rules;

  /** Null if the position must be asked for. */
  private @Nullable UpResponse last;

  private Progress received = Progress.getDefaultInstance();
  private long contact;
  private int delivered;

  // The time to confirm: as the poll has named it, as of the last request, and of the last
  // manifest.
  private long named;
  private long heard;
  private long answered;

  SimulatedSite(Shared shared, Secret token, long seed) {
    this.shared = shared;
    this.token = token;
    this.credential = token.credential(ByteString.copyFromUtf8("nonce " + seed));
    this.log = new SalesLog(stream(token.site()), seed);
  }

  static String stream(String site) {
    return "sales." + site;
  }

  String name() {
    return token.site();
  }

  int sold() {
    return log.size();
  }

  int waiting() {
    return log.size() - delivered;
  }

  boolean isPolling() {
    return down.open;
  }

  /**
   * Whether headquarters has its confirmation of a time, and any manifest that it has asked for.
   */
  boolean hasReported(long time) {
    UpResponse known = last;
    return known != null
        && position(known).complete(known.getRules().getUpList()) >= time
        && log.manifestsAfter(known.getManifest()).isEmpty();
  }

  void sell() {
    log.sell();
  }

  /** It forgets the requests that are under way, which may never end. */
  void disconnect() {
    calls = null;
    last = null;
    up = new Direction();
    down = new Direction();
  }

  void connect(SiteCalls through) {
    calls = through;
    step();
  }

  /** Starts the requests that are due. Call it once a second. */
  void step() {
    SiteCalls through = calls;
    if (through == null) {
      return;
    }
    if (up.isDue()) {
      stepUp(through);
    }
    if (down.isDue() && rules != null) {
      poll(through, rules);
    }
  }

  private void stepUp(SiteCalls through) {
    if (rules == null) {
      EnrolRequest request =
          EnrolRequest.newBuilder()
              .setVersion(Wire.VERSION)
              .setCredentialHash(credential.hash())
              .addKeys(log.key())
              .build();
      up.await(through.post("enrol", token, request, Rules.parser()), given -> rules = given);
      return;
    }
    // Like a real site, it first asks which streams a new time is for.
    UpResponse known = named == heard ? last : null;
    heard = named;
    long wanted = known == null ? 0 : known.getWanted();
    boolean sends = waiting() > 0 || !hasReported(wanted);
    if (known != null && !sends && System.nanoTime() - contact < HEARTBEAT) {
      return;
    }
    UpRequest.Builder request = UpRequest.newBuilder().setVersion(Wire.VERSION);
    Report.Builder report =
        Report.newBuilder()
            .setHasManifests(true)
            .setErasedRelayed(true)
            .setErased(ErasureMark.getDefaultInstance());
    if (known != null) {
      request.addAllSeen(known.getAtList());
    }
    if (sends && known != null) {
      // A manifest goes in the request after that of its sales.
      List<Entry> ready = log.manifestsAfter(known.getManifest());
      if (wanted > answered && known.getListedCount() > 0) {
        log.list(name(), known.getListedList(), wanted);
        answered = wanted;
      }
      request.setPage(log.page(position(known), known.getRules().getUpList(), wanted, ready));
    } else if (waiting() > 0) {
      report.setWaiting(waiting()).setOldest(log.timestamp(delivered));
    }
    last = null;
    up.await(
        through.post("up", credential, request.setReport(report).build(), UpResponse.parser()),
        this::confirm);
  }

  private static Position position(UpResponse response) {
    return Position.of(response.getProgress().getLanesList());
  }

  private void confirm(UpResponse response) {
    long now = System.currentTimeMillis() * 1000;
    for (int passed = log.passed(position(response)); delivered < passed; delivered++) {
      shared.delivered().accept(Math.max(0, now - log.timestamp(delivered)));
    }
    contact = System.nanoTime();
    last = response;
  }

  private void poll(SiteCalls through, Rules known) {
    DownRequest request =
        DownRequest.newBuilder()
            .setVersion(Wire.VERSION)
            .setKnowsCorrections(true)
            .setRules(known)
            .setProgress(received)
            .setRegisters(RegisterState.getDefaultInstance())
            .setTime(System.currentTimeMillis() * 1000)
            .setPageBytes(Sender.PAGE_BYTES)
            .setWait(true)
            .setWanted(named)
            .build();
    down.await(through.post("down", credential, request, DownResponse.parser()), this::receive);
  }

  /** A page without entries comes whenever the log of headquarters has grown by enough. */
  private void receive(DownResponse response) {
    if (response.hasRegisters() || response.hasErasures() || !response.getRules().equals(rules)) {
      throw new IllegalStateException("A simulated site cannot take " + response);
    }
    named = response.getWanted();
    if (response.hasPage()) {
      received = Progress.newBuilder().addAllLanes(response.getPage().getLanesList()).build();
    }
  }
}
