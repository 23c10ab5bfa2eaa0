package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.internal.peer.Trust;
import io.parley.replica.Entry;
import io.parley.replica.RepairStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads a peer's entries and named cells for the resolution of a fork, one request at a time and
 * without blocking. A read returns nothing until its response is here, and sends its request again
 * once per tick.
 */
final class PeerReader {
  /** Leaves half of the peer's budget to gossip. */
  private static final int REQUESTS_PER_TICK = Trust.MESSAGES_PER_SECOND / 2;

  private record Read(String peer, Origin origin, boolean entries, long from) {}

  private final Gossip gossip;
  private @Nullable Read pending;
  private @Nullable RepairMessage response;
  private boolean sent;
  private int requests;

  PeerReader(Gossip gossip) {
    this.gossip = gossip;
  }

  void tick() {
    sent = false;
    requests = 0;
  }

  /** Forgets the pending read, whose response may be outdated. */
  void reset() {
    pending = null;
  }

  /** Returns whether this is the awaited response. */
  boolean receive(RepairMessage message) {
    String from = message.sender().node();
    Read read = null;
    if (message instanceof RepairMessage.Entries entries) {
      Entry first = entries.copies().get(0);
      // The comparison needs the leaves of the block at least up to the requested entry.
      if (entries.leaves().size() > first.sequence() % RepairStore.BLOCK) {
        read = new Read(from, first.origin(), true, first.sequence());
      }
    } else if (message instanceof RepairMessage.Cells cells
        && cells.delta().to() > cells.delta().from()) {
      read = new Read(from, cells.delta().origin(), false, cells.delta().from());
    }
    if (read == null || !read.equals(pending)) {
      return false;
    }
    response = message;
    return true;
  }

  Optional<RepairMessage.Entries> entries(String peer, Origin origin, long sequence) {
    return read(new Read(peer, origin, true, sequence)).map(RepairMessage.Entries.class::cast);
  }

  Optional<RepairMessage.Cells> cells(String peer, Origin origin, long after) {
    return read(new Read(peer, origin, false, after)).map(RepairMessage.Cells.class::cast);
  }

  private Optional<RepairMessage> read(Read read) {
    if (!read.equals(pending)) {
      pending = read;
      response = null;
      sent = false;
    }
    if (response != null) {
      pending = null;
    } else if (!sent && requests < REQUESTS_PER_TICK) {
      sent = true;
      requests++;
      gossip.send(
          read.peer(),
          new RepairMessage.Request(
              gossip.state().current(), read.origin(), read.entries(), read.from()));
    }
    return Optional.ofNullable(response);
  }
}
