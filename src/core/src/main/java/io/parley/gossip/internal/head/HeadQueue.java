package io.parley.gossip.internal.head;

import io.parley.crdt.Origin;
import io.parley.gossip.HeadMessage;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks which signed heads one peer still has to acknowledge, and chooses those of the next {@link
 * HeadMessage.Offer}. A log stays queued until the peer has accepted its present heads.
 *
 * <p>Each node has a random <b>session</b> number, which changes whenever it may have lost heads.
 * When the peer's changes, all logs are offered again.
 */
public final class HeadQueue {
  private static final int MAX_HEADS = 32;
  private static final int MAX_BYTES = 64 * 1024;

  /**
   * A log's heads as they were last offered, and the number of the first offer that had them. All
   * later offers of that log had the same heads, so a response to any of them acknowledges these.
   */
  private record Offered(List<Head> heads, long since) {}

  /**
   * The logs whose heads changed since they were last offered. They go first, so that a backlog
   * delays no receipt.
   */
  private final Set<Origin> changed = new LinkedHashSet<>();

  /** The other logs, which are offered in rotation until they are acknowledged. */
  private final Set<Origin> backlog = new LinkedHashSet<>();

  private final Map<Origin, Offered> offered = new HashMap<>();
  private long number;

  /** The number of the first offer that carried the present session. */
  private long greetedSince;

  /** The peer's session; empty until it is heard. */
  private OptionalLong session = OptionalLong.empty();

  /** Whether the peer has responded to an offer with this node's present session and keys. */
  private boolean greeted;

  /**
   * @param first the number of the first offer; random, so that no response to another queue counts
   */
  public HeadQueue(HeadsState state, long first) {
    number = first;
    greetedSince = first;
    addAll(state);
  }

  private void addAll(HeadsState state) {
    state.logs().forEach((origin, log) -> backlog.add(origin));
  }

  public void changed(Origin origin) {
    changed.add(origin);
  }

  /** Makes an offer due even without heads, so that the peer learns this node's session. */
  public void greet() {
    greeted = false;
    greetedSince = number;
    offered.clear();
  }

  /** Records the peer's session, and queues all logs again if it has changed. */
  public void heard(long peersSession, HeadsState state) {
    if (session.isPresent() && session.getAsLong() != peersSession) {
      greet();
      addAll(state);
    }
    session = OptionalLong.of(peersSession);
  }

  public boolean isEmpty() {
    return greeted && changed.isEmpty() && backlog.isEmpty();
  }

  /** The number of the next offer. */
  public long number() {
    return number;
  }

  /** The heads of the next offer. */
  public List<Head> next(HeadsState state, boolean withBacklog) {
    List<Head> heads = new ArrayList<>();
    long bytes = 0;
    Stream<Origin> due =
        Stream.concat(changed.stream(), withBacklog ? backlog.stream() : Stream.empty());
    for (Origin origin : due.distinct().limit(MAX_HEADS).toList()) {
      if (heads.size() >= MAX_HEADS || bytes >= MAX_BYTES) {
        break;
      }
      changed.remove(origin);
      backlog.remove(origin);
      List<Head> essential = state.log(origin).essential();
      if (essential.isEmpty()) {
        offered.remove(origin);
      } else {
        backlog.add(origin);
        offered.merge(
            origin,
            new Offered(essential, number),
            (old, now) -> old.heads().equals(essential) ? old : now);
        heads.addAll(essential);
        bytes += essential.stream().mapToLong(head -> head.encode().length).sum();
      }
    }
    number++;
    return heads;
  }

  /** Takes a response, however many offers have followed the one that it responds to. */
  public void acknowledged(HeadMessage.Response response, HeadsState state) {
    greeted |= isSince(response, greetedSince);
    for (Origin origin : response.accepted()) {
      Offered offer = offered.get(origin);
      if (offer != null
          && isSince(response, offer.since())
          && state.log(origin).essential().equals(offer.heads())) {
        backlog.remove(origin);
        offered.remove(origin);
      }
    }
  }

  /**
   * Whether the response is to an offer from {@code first} up to the last one that was made. The
   * numbers begin at a random value and may overflow, so their distances from {@code first} are
   * compared.
   */
  private boolean isSince(HeadMessage.Response response, long first) {
    return Long.compareUnsigned(response.number() - first, number - first) < 0;
  }
}
