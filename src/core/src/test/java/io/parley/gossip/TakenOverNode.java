package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.merkle.Hash;
import io.parley.replica.BriefDigest;
import io.parley.replica.Delta;
import io.parley.replica.Digest;
import io.parley.replica.DigestPart;
import io.parley.replica.Entry;
import io.parley.replica.LogHead;
import io.parley.replica.PageEnd;
import io.parley.replica.Stamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A member that knows the secret and lies (I12). It receives the same traffic as any member. Under
 * its own name, it repeats messages out of context and invents others. The honest nodes must stay
 * correct and converge meanwhile.
 *
 * <p>Origins do not sign their writes. So this member changes no cell that a lagging node would
 * have to trust. It changes only entries below the true root of their log.
 */
final class TakenOverNode {
  static final String ID = "taken-over";
  static final List<String> ACTS = List.of("swapped", "bent");

  private static final Origin SELF = new Origin(ID, 1);
  private static final long YEAR_MICROS = Duration.ofDays(365).toNanos() / 1_000;
  private static final int RECORDED = 32;
  private static final int EVERY = 6;

  private final SimulatedWorld world;
  private final Random random;
  private final List<Envelope> recorded = new ArrayList<>();
  private int heard;

  TakenOverNode(SimulatedWorld world, long seed) {
    this.world = world;
    this.random = new Random(seed);
  }

  /** Receives a message from a node. */
  void hears(Envelope envelope) {
    if (envelope.message() instanceof PageMessage
        && world.node(envelope.from()).gossip().forks().containsKey(ID)) {
      // This page omits the forked origins, and so perhaps causes. Without signatures no other node
      // could tell.
      return;
    }
    if (recorded.size() < RECORDED) {
      recorded.add(envelope);
    } else {
      recorded.set(random.nextInt(RECORDED), envelope);
    }
    heard++;
    if ((envelope.message() instanceof DigestMessage digest && digest.answer() == Answer.ALWAYS)
        || (envelope.message() instanceof BriefMessage brief && brief.answer() == Answer.ALWAYS)) {
      swap(any(recorded), envelope); // who starts waits for every member's answer
    } else if (heard % (2 * EVERY) == 0) {
      swap(any(recorded), any(recorded));
    } else if (heard % EVERY == 0) {
      bend(any(recorded));
    }
  }

  /**
   * Whether this member's page would be applied without an origin for which it has faked a fork.
   * That equals leaving causes out of the page, which no node can tell.
   */
  static boolean omitsCauses(Envelope envelope, SimulatedNode to) {
    return envelope.from().equals(ID)
        && envelope.message() instanceof PageMessage page
        && page.deltas().size() > 1
        && page.deltas().stream()
            .map(Delta::origin)
            .anyMatch(to.gossip().cluster().faults.forkedWith(ID)::contains);
  }

  /** Drops recorded messages, because lost data cannot be repeated. */
  void lose(Predicate<Envelope> wanted) {
    recorded.removeIf(wanted);
  }

  private void say(String act, String to, Message message, Envelope source) {
    world.count(act);
    world.deliver(
        1 + random.nextInt(100_000),
        new Envelope(ID, to, message, source.vector(), source.lacks()));
  }

  // ---- swapped ----

  /** Sends one node's message to a node that expects a different one. */
  private void swap(Envelope said, Envelope place) {
    long exchange =
        place.message() instanceof DigestMessage digest
            ? digest.exchange()
            : place.message() instanceof BriefMessage brief ? brief.exchange() : 0;
    say("swapped", place.from(), inPlace(said.message(), exchange), said);
  }

  private static Message inPlace(Message said, long exchange) {
    return switch (said) {
      case DigestMessage digest ->
          new DigestMessage(
              SELF, exchange, digest.wall(), digest.digest(), digest.want(), digest.answer());
      case BriefMessage brief ->
          new BriefMessage(
              SELF, exchange, brief.wall(), brief.digest(), brief.want(), brief.answer());
      case PageMessage page ->
          new PageMessage(SELF, page.have(), page.basis(), page.deltas(), page.more(), page.end());
      case PageRequest request -> new PageRequest(SELF, request.held());
      case AckRequest request -> new AckRequest(SELF, request.wanted());
      case Ack ack -> new Ack(SELF, ack.committed());
      case PushMessage push -> page(push, push.delta());
      case BucketRequest request -> new BucketRequest(SELF, request.digest(), request.buckets());
      case BucketAnswer answer -> new BucketAnswer(SELF, answer.parts());
      case RemovalMessage removal -> new RemovalMessage(SELF, removal.nodes());
      case null, default -> new ForkMessage(SELF, ((ForkMessage) said).fork());
    };
  }

  private static PageMessage page(PushMessage push, Delta delta) {
    boolean more = delta.head() == null;
    PageEnd end = more ? new PageEnd(Set.of(delta.origin()), false) : PageEnd.CLEAN;
    return new PageMessage(SELF, push.seen(), null, List.of(delta), more, end);
  }

  // ---- bent ----

  private void bend(Envelope said) {
    SimulatedNode to = any(world.nodes());
    say("bent", to.id(), bent(said.message()), said);
  }

  private Message bent(Message said) {
    if (said instanceof DigestMessage digest) {
      return new DigestMessage(
          SELF, digest.exchange(), wall(), bent(digest.digest()), want(), answer());
    } else if (said instanceof BriefMessage brief) {
      BriefDigest bent = new BriefDigest(bent(brief.digest().listed()), brief.digest().hash());
      return new BriefMessage(SELF, brief.exchange(), wall(), bent, want(), answer());
    } else if (said instanceof BucketAnswer answer) {
      return new BucketAnswer(
          SELF,
          answer.parts().stream()
              .map(part -> new DigestPart(part.bucket(), part.children(), bent(part.origins())))
              .toList());
    } else if (said instanceof PushMessage push
        && push.delta().head() != null
        && push.delta().cells().size() == 1
        && push.delta().cells().get(0) instanceof Entry entry) {
      return page(push, bent(push.delta(), entry));
    }
    return random.nextBoolean() ? fork() : fromTheFuture();
  }

  private Digest bent(Digest digest) {
    TreeMap<Origin, Digest.Summary> origins = new TreeMap<>();
    for (Map.Entry<Origin, Digest.Summary> one : digest.origins().entrySet()) {
      Digest.Summary is = one.getValue();
      long version = Math.max(1, is.version() + random.nextInt(7) - 3);
      LogHead log = new LogHead(Math.min(version, is.log().size()), hash());
      switch (random.nextInt(8)) {
        case 0 -> origins.put(one.getKey(), new Digest.Summary(version, log, is.cells()));
        case 1 -> origins.put(one.getKey(), new Digest.Summary(is.version(), is.log(), hash()));
        case 2 -> origins.put(new Origin(one.getKey().node(), random.nextLong()), is);
        case 3 -> {} // denied
        default -> origins.put(one.getKey(), is);
      }
    }
    return new Digest(origins);
  }

  /** Changes the entry's payload, time or writer. */
  private Delta bent(Delta delta, Entry entry) {
    Stamp stamp = entry.stamp();
    byte[] payload = entry.payload();
    Origin origin = stamp.origin();
    long timestamp = stamp.timestamp();
    switch (random.nextInt(3)) {
      case 0 -> payload = new byte[] {(byte) random.nextInt()};
      case 1 -> timestamp += random.nextBoolean() ? 1 : YEAR_MICROS;
      default -> origin = any(world.nodes()).state().current();
    }
    Entry other =
        new Entry(
            new Stamp(origin, stamp.version(), timestamp),
            entry.sequence(),
            entry.mediaType(),
            entry.salt(),
            payload);
    return new Delta(origin, delta.from(), delta.to(), List.of(other), delta.head());
  }

  private ForkMessage fork() {
    Origin origin = any(world.nodes()).state().current();
    return new ForkMessage(SELF, new Fork(origin, 1, hash(), hash()));
  }

  private PushMessage fromTheFuture() {
    Stamp stamp = new Stamp(SELF, 1, world.clock() + YEAR_MICROS);
    Entry entry = new Entry(stamp, 0, "text/plain", new byte[Entry.SALT_BYTES], new byte[1]);
    return new PushMessage(
        SELF,
        new Delta(SELF, 0, 1, List.of(entry), new LogHead(1, entry.leaf())),
        VersionVector.EMPTY);
  }

  private long wall() {
    return world.clock() + (random.nextInt(3) - 1) * YEAR_MICROS;
  }

  private Want want() {
    return any(List.of(Want.values()));
  }

  private Answer answer() {
    return any(List.of(Answer.values()));
  }

  private Hash hash() {
    byte[] bytes = new byte[Hash.SIZE];
    random.nextBytes(bytes);
    return Hash.of(bytes);
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
