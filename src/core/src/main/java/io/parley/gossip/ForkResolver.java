package io.parley.gossip;

import io.parley.crdt.InvalidInputException;
import io.parley.crdt.Origin;
import io.parley.crdt.PnCounter;
import io.parley.gossip.ForkRefusedException.Reason;
import io.parley.gossip.ForkResolution.Phase;
import io.parley.gossip.internal.join.StartMarking;
import io.parley.gossip.internal.peer.Faults;
import io.parley.gossip.internal.peer.Peers;
import io.parley.replica.CopyErasures;
import io.parley.replica.CounterBaselines;
import io.parley.replica.ForkComparison;
import io.parley.replica.LocalRecord;
import io.parley.replica.RepairStore;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import io.parley.replica.internal.Readers;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves a fork, in which nodes hold different histories (<b>sides</b>) of one origin. This node
 * gives up its side. Only the origin's own node writes that side again, and only once, so no
 * combination of calls doubles a write.
 *
 * <p>Suppose that n1 was restored from a backup at version 40, and wrote 41 to 45 while it was cut
 * off. n2 has other writes under 41 to 60. An administrator resolves the fork at n1, which then
 * goes through the phases of {@link ForkResolution}:
 *
 * <ol>
 *   <li>It compares the sides, and checks that it may give its own up ({@code ForkDecision}).
 *   <li>It writes its 41 to 45 again under a new incarnation, so that they are not lost.
 *   <li>It removes its versions after 40 ({@code SideRemoval}).
 *   <li>It fetches 41 to 60 from n2, and the values that its side had replaced ({@code ForkFetch}).
 * </ol>
 *
 * <p>A call is a series of short steps between turns: {@link #begin}, and then one of the following
 * with the same arguments until it is done or throws. {@link #compare} only finds the differences,
 * {@link #resolve} gives this side up, and {@link #resume} continues an interrupted resolution. The
 * writer runs one call at a time.
 */
public final class ForkResolver {
  /** About the most that {@link #write} stages. */
  static final int WRITE_BYTES = 4 << 20;

  /** A call fails after this many ticks without progress. */
  private static final int TIMEOUT_TICKS = 30;

  /** What the caller does after a step. */
  public enum Next {
    /** Takes the next step. */
    STEP,
    /** Takes the next step after a tick or a response. */
    WAIT,
    /** Commits {@link #write}, and then takes the next step. */
    WRITE,
    /** Takes the result. */
    DONE
  }

  /**
   * What an administrator asks for.
   *
   * @param peer whose side is kept; null if that is evident
   * @param discard whether to give up this side although nobody writes it again
   * @param amounts what this side has added to counters
   * @param readers for Parley's other packages; programs cannot use its type
   */
  public record Request(
      Origin origin,
      @Nullable String peer,
      boolean discard,
      Map<String, PnCounter.Share> amounts,
      Readers readers) {
    /** A request for a side that consumers may have read. */
    public Request(
        Origin origin,
        @Nullable String peer,
        boolean discard,
        Map<String, PnCounter.Share> amounts) {
      this(origin, peer, discard, amounts, Readers.THIS_SIDE);
    }

    /** Refuses a contradictory request with an {@link InvalidInputException}. */
    public Request {
      amounts = Map.copyOf(amounts);
      if (discard && (peer == null || !amounts.isEmpty())) {
        throw new InvalidInputException(
            "discard: want it with the \"peer\" whose history is kept, and without amounts");
      }
    }

    /** A request without options. */
    public static Request of(Origin origin) {
      return new Request(origin, null, false, Map.of());
    }
  }

  private final Replica replica;
  private final RepairStore rows;
  private final LocalRecord.Source records;
  private final Gossip gossip;
  private final Committer committer;
  private final Supplier<ClockReading> clock;
  private final Faults faults;
  private final ForkSides sides;
  private final PeerReader reader;
  private final PeerComparison compared;
  private final SideRemoval removal;
  private final ForkDecision decision;
  private @Nullable ForkResolution unfinished;
  private @Nullable ForkFetch fetch;
  private int idleTicks;

  /**
   * Create it before the node's first turn, and pass the messages of {@link Gossip#onRepair} to
   * {@link #receive} too.
   *
   * @param hasEvidence whether the signed heads of an origin's two sides are kept
   */
  public ForkResolver(
      Replica replica,
      RepairStore rows,
      LocalRecord.Source records,
      Gossip gossip,
      Committer committer,
      Supplier<ClockReading> clock,
      Predicate<Origin> hasEvidence) {
    this.replica = replica;
    this.rows = rows;
    this.records = records;
    this.gossip = gossip;
    this.committer = committer;
    this.clock = clock;
    this.faults = gossip.cluster().faults;
    this.sides = new ForkSides(gossip);
    this.reader = new PeerReader(gossip);
    CounterBaselines baselines = new CounterBaselines(records, replica.state());
    this.compared = new PeerComparison(replica, rows, baselines, gossip, reader);
    this.removal = new SideRemoval(replica, records, gossip, committer);
    this.decision =
        new ForkDecision(
            replica, records, gossip, committer, clock, hasEvidence, sides, compared, removal);
    gossip.turns().keep(baselines, new StartMarking(replica));
    follow(ForkResolution.unfinished(records).orElse(null));
  }

  /** The origins that can be compared. */
  public SortedSet<Origin> origins() {
    SortedSet<Origin> origins = sides.origins();
    if (unfinished != null && unfinished.phase() == Phase.REWRITING) {
      origins.add(unfinished.origin());
    } else if (unfinished != null) {
      origins.remove(unfinished.origin());
    }
    return origins;
  }

  /** The origin whose resolution was begun and must be continued. */
  public Optional<Origin> unfinished() {
    return Optional.ofNullable(unfinished).map(ForkResolution::origin);
  }

  /** Call it about once a second. */
  public void tick() {
    idleTicks++;
    reader.tick();
    if (fetch != null) {
      fetch.tick();
    }
  }

  /** Returns whether a step waits for this message. */
  public boolean receive(RepairMessage message) {
    return compared.receive(message) || reader.receive(message);
  }

  /**
   * Begins a call.
   *
   * @param fresh false to reuse the last comparison, as for the next page of a list
   */
  public void begin(boolean fresh) {
    idleTicks = 0;
    compared.restartChecks();
    reader.reset();
    if (fresh) {
      compared.discard();
    }
  }

  /** A step of comparing with a peer; with the best one, if null. */
  public Next compare(Origin origin, @Nullable String peer) {
    committer.refresh();
    boolean resumed = peer == null && unfinished != null && unfinished.origin().equals(origin);
    return checkTimeout(
        origin,
        compareWith(
            origin,
            resumed ? Objects.requireNonNull(unfinished).peer() : sides.choose(origin, peer)));
  }

  /** The result of {@link #compare}. */
  public ForkComparison comparison() {
    return compared.result();
  }

  /** The peer of the {@link #comparison}. */
  public String comparedWith() {
    return compared.peer();
  }

  private Next checkTimeout(Origin origin, Next next) {
    if (next != Next.WAIT) {
      idleTicks = 0;
    } else if (idleTicks > TIMEOUT_TICKS) {
      throw new ForkRefusedException(
          Reason.UNAVAILABLE,
          "fork: the peer does not deliver its history of %s; check that gossip runs, and call again"
              .formatted(origin));
    }
    return next;
  }

  private Next compareWith(Origin origin, String peer) {
    sides.requireReadable(peer);
    ForkComparison.Bounds known =
        unfinished != null && unfinished.origin().equals(origin)
            ? unfinished.bounds()
            : ForkComparison.Bounds.NONE;
    return compared.step(origin, peer, known);
  }

  /** A step of giving up this node's side. */
  public Next resolve(Request request) {
    committer.refresh();
    follow(ForkResolution.unfinished(records).orElse(null));
    if (!gossip.writable()) {
      throw new ForkRefusedException(
          Reason.UNAVAILABLE, "node: still joining; try again in a moment");
    }
    return checkTimeout(
        request.origin(),
        unfinished == null
            ? decision.step(request, idleTicks, this::saveWith)
            : advance(unfinished, request));
  }

  /** A step of the {@link #unfinished} resolution. Never begins one. */
  public Next resume() {
    committer.refresh();
    follow(ForkResolution.unfinished(records).orElse(null));
    return unfinished == null ? Next.DONE : resolve(Request.of(unfinished.origin()));
  }

  /** The result of {@link #resolve}. */
  public ForkResolution resolution(Origin origin) {
    return ForkResolution.read(records, origin).orElseThrow();
  }

  /**
   * How many entries without an id, or corrections, a resolution has copied a second time.
   *
   * @since 1.2.0
   */
  public long secondCopies(Origin origin) {
    return resolution(origin).secondCopies(records);
  }

  /**
   * A step of the resolution that is under way. The request may name another peer only once the
   * first one is no longer a member. Otherwise the resolution could never end if that peer is lost.
   */
  private Next advance(ForkResolution begun, Request request) {
    Origin origin = begun.origin();
    Peers peers = gossip.cluster().peers;
    String peer = Objects.requireNonNullElse(request.peer(), begun.peer());
    if (!origin.equals(request.origin())
        || (!peer.equals(begun.peer()) && peers.isMember(begun.peer()))) {
      throw new ForkRefusedException(
          Reason.UNSAFE,
          "fork: the resolution of %s with %s is under way, want one at a time; finish it first"
              .formatted(origin, begun.peer()));
    }
    // The removal needs no peer, so it comes before the check that the peer can be read.
    if (begun.phase() == Phase.REMOVING) {
      compared.discard();
      boolean removed = removal.remove(begun);
      return removed ? saveWith(begun.in(Phase.FETCHING), removal.record(begun)) : Next.STEP;
    }
    sides.requireReadable(peer);
    // The first peer has left. Its substitute must reach the version at which the sides differ.
    if (!peer.equals(begun.peer())) {
      long version = peers.known(peer).get(origin);
      return version < begun.bounds().different() ? Next.WAIT : save(begun.from(peer, version));
    }
    return begun.phase() == Phase.REWRITING
        ? rewriteStep(begun, request, origin, peer)
        : fetchStep(begun, origin, peers);
  }

  /** Prepares the next {@link #write}. A request to discard skips what is not written again yet. */
  private Next rewriteStep(ForkResolution begun, Request request, Origin origin, String peer) {
    if (request.discard()) {
      return save(begun.in(Phase.REMOVING));
    }
    Next next = compareWith(origin, peer);
    if (next != Next.DONE) {
      return next;
    }
    compared.checks().requireAmounts(request, begun.through());
    return Next.WRITE;
  }

  /** Fetches the kept side. At the end, all members are told to forget the fork. */
  private Next fetchStep(ForkResolution begun, Origin origin, Peers peers) {
    if (fetch == null && !removal.isAnnounced()) {
      return Next.WAIT;
    } else if (fetch == null) {
      fetch = new ForkFetch(begun, replica, rows, gossip, committer, reader);
    }
    Next next = fetch.step(clock.get());
    if (next == Next.DONE) {
      save(begun.in(Phase.DONE));
      faults.resolved(origin);
      peers.members().forEach(member -> gossip.compareAnew(member, clock.get()));
    }
    return next;
  }

  /** Stages what {@link Next#WRITE} asks for: all of it, or nothing if it throws. */
  public void write(Request request, WriteBatch batch) {
    batch.together(
        () -> {
          long before = batch.version(batch.current());
          resolution(request.origin()).rewrite(comparison(), request.amounts(), records, batch);
          CopyErasures.watch(records, batch, before);
        });
  }

  private Next save(ForkResolution progress) {
    return saveWith(progress, batch -> {});
  }

  /** Commits the progress in one transaction with what {@code more} stages. */
  private Next saveWith(ForkResolution progress, Consumer<WriteBatch> more) {
    fetch = null;
    if (unfinished == null) {
      // A commit that throws may still have stored the progress. So gossip must stop taking cells
      // of this origin before the commit. The next step reads what was really stored.
      follow(progress);
    }
    WriteBatch batch = committer.begin(clock.get());
    progress.attach(batch);
    more.accept(batch);
    committer.commit(batch);
    follow(progress.phase() == Phase.DONE ? null : progress);
    return Next.STEP;
  }

  /** Records the running resolution, so that gossip does not bring the given-up side back. */
  private void follow(@Nullable ForkResolution progress) {
    unfinished = progress;
    faults.resolving(progress);
  }
}
