package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.replica.BriefDigest;
import io.parley.replica.Delta;
import io.parley.replica.Page;
import io.parley.replica.Replica;
import io.parley.replica.WriteBatch;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Sends this node's messages. They contain only committed state (I1). */
final class Outgoing {
  /**
   * How much the single writer reads at once for a peer that is far behind. Writes wait meanwhile.
   */
  private static final int PAGE_BYTES = 512 * 1024;

  private final Replica replica;
  private final Transport transport;
  private final Random random;
  private final Faults faults;
  private final SendPause sendPause;
  private int maxMessageBytes;
  private @Nullable NodeReport report;
  private long sent;

  Outgoing(
      Replica replica,
      Transport transport,
      Random random,
      Faults faults,
      SendPause sendPause,
      int maxMessageBytes) {
    this.replica = replica;
    this.transport = transport;
    this.random = random;
    this.faults = faults;
    this.sendPause = sendPause;
    this.maxMessageBytes = maxMessageBytes;
  }

  void maxMessageBytes(int bytes) {
    maxMessageBytes = bytes;
  }

  /** Sets the report that digests carry from now on. */
  void report(NodeReport latest) {
    report = latest;
  }

  /** Pushes the local writes of a committed batch to all peers. */
  void push(WriteBatch batch) {
    if (sendPause.on()) {
      return;
    }
    batch
        .written()
        .ifPresent(
            delta -> {
              VersionVector seen = batch.seen();
              int room = maxMessageBytes - Message.ENVELOPE_BYTES;
              for (Delta piece : delta.cut(room - PushMessage.vectorBytes(seen))) {
                PushMessage push = new PushMessage(replica.state().current(), piece, seen);
                if (push.weight() <= room) {
                  sent++;
                  transport.broadcast(push);
                }
              }
            });
  }

  /**
   * Sends this node's digest, in brief form if possible.
   *
   * @param known what the other node has said it has
   */
  void compare(
      String node, VersionVector known, long exchange, ClockReading now, Want want, Answer answer) {
    Optional<BriefDigest> brief = replica.brief(known);
    if (brief.isPresent()) {
      Origin self = replica.state().current();
      send(node, new BriefMessage(self, exchange, now.wall(), brief.get(), want, answer, report));
    } else {
      digest(node, exchange, now, want, answer);
    }
  }

  /** Asks a node for all that is missing here. */
  void ask(String node, ClockReading now) {
    digest(node, random.nextLong(), now, Want.ALL, Answer.NEVER);
  }

  /** Sends this node's full digest. */
  void digest(String node, long exchange, ClockReading now, Want want, Answer answer) {
    send(
        node,
        new DigestMessage(
            replica.state().current(),
            exchange,
            now.wall(),
            replica.digest(),
            want,
            answer,
            report));
  }

  /**
   * Sends the next page to a node that has {@code have}; false if it lacks nothing or sending is
   * paused.
   */
  boolean page(String node, VersionVector have) {
    if (sendPause.on()) {
      return false;
    }
    Page page =
        Page.read(
            replica.store(),
            replica.state(),
            have,
            faults.apart(node),
            Math.min(
                PAGE_BYTES,
                maxMessageBytes - Message.ENVELOPE_BYTES - PushMessage.vectorBytes(have)));
    if (page.deltas().isEmpty()) {
      return false;
    }
    send(node, new PageMessage(replica.state().current(), have, page.deltas(), page.more()));
    return true;
  }

  void fork(String node, Fork fork) {
    send(node, new ForkMessage(replica.state().current(), fork));
  }

  private void send(String node, Message message) {
    sent++;
    transport.send(node, message);
  }

  void ignore(String node) {
    transport.ignore(node);
  }

  long sent() {
    return sent;
  }
}
