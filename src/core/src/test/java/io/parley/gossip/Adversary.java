package io.parley.gossip;

import io.parley.crdt.Origin;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * Runs the attacks that authentication cannot stop. It replays messages much later, and lets a
 * member forward a message as its own. Altered or spoofed messages are dropped before this layer.
 */
final class Adversary {
  static final List<String> ACTS = List.of("replayed", "sent on");

  private static final int RECORDED = 64;
  private static final int ODDS = 24;

  private record Recorded(Envelope envelope, int fromLife, int toLife) {}

  private final SimulatedWorld world;
  private final Random random;
  private final List<Recorded> recorded = new ArrayList<>();

  Adversary(SimulatedWorld world, long seed) {
    this.world = world;
    this.random = new Random(seed);
  }

  /** Records sent messages and sometimes replays one. */
  void sees(Envelope envelope) {
    Recorded one = new Recorded(envelope, life(envelope.from()), life(envelope.to()));
    if (recorded.size() < RECORDED) {
      recorded.add(one);
    } else {
      recorded.set(random.nextInt(RECORDED), one);
    }
    if (random.nextInt(ODDS) == 0) {
      act(recorded.get(random.nextInt(recorded.size())));
    }
  }

  private void act(Recorded one) {
    Envelope envelope = one.envelope();
    if (life(envelope.from()) != one.fromLife() || life(envelope.to()) != one.toLife()) {
      recorded.remove(one); // the keys of their connection are gone
    } else if (world.hasStreams() || random.nextBoolean()) {
      world.count("replayed");
      world.deliver(1 + random.nextInt(500_000), envelope);
    } else {
      sendOn(envelope, world.node(envelope.to()));
    }
  }

  /** A member forwards a received message as its own. */
  private void sendOn(Envelope envelope, SimulatedNode by) {
    SimulatedNode to = world.nodes().get(random.nextInt(world.nodes().size()));
    Message renamed = renamed(envelope.message(), by);
    if (by.up() && to != by && renamed != null) {
      world.count("sent on");
      if (renamed instanceof DigestMessage || renamed instanceof BriefMessage) {
        world.levels().claimed(by, envelope.vector());
      }
      world.deliver(
          1 + random.nextInt(500_000),
          new Envelope(by.id(), to.id(), renamed, envelope.vector(), envelope.lacks()));
    }
  }

  private static Message renamed(Message message, SimulatedNode by) {
    Origin sender = by.state().current();
    return switch (message) {
      case PageMessage page ->
          new PageMessage(
              sender, page.have(), page.basis(), page.deltas(), page.more(), page.end());
      case PushMessage push -> new PushMessage(sender, push.delta(), push.seen());
      case DigestMessage digest ->
          new DigestMessage(
              sender,
              digest.exchange(),
              digest.wall(),
              digest.digest(),
              digest.want(),
              digest.answer());
      case BriefMessage brief ->
          new BriefMessage(
              sender, brief.exchange(), brief.wall(), brief.digest(), brief.want(), brief.answer());
      case null, default -> null;
    };
  }

  /** Drops recorded messages, because lost data cannot be replayed. */
  void lose(Predicate<Envelope> wanted) {
    recorded.removeIf(one -> wanted.test(one.envelope()));
  }

  private int life(String node) {
    return world.node(node).life();
  }
}
