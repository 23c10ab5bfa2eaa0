package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.head.Head;
import io.parley.head.HeadsState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The logs whose heads one peer has not acknowledged since it, or this node, last started. */
final class HeadQueue {
  private static final int MAX_HEADS = 32;
  private static final int MAX_BYTES = 64 * 1024;

  /** A response to an earlier offer than these is ignored. */
  private static final int MAX_OFFERS = 16;

  /** Changed since they were last offered. They go first, so that a backlog delays no receipt. */
  private final Set<Origin> changed = new LinkedHashSet<>();

  /** Offered in turns until they are acknowledged. */
  private final Set<Origin> backlog = new LinkedHashSet<>();

  private final Map<Long, Map<Origin, List<Head>>> offers = new LinkedHashMap<>();
  private OptionalLong session = OptionalLong.empty();
  private boolean greeted;

  HeadQueue(HeadsState state) {
    addAll(state);
  }

  private void addAll(HeadsState state) {
    state.logs().forEach((origin, log) -> backlog.add(origin));
  }

  void changed(Origin origin) {
    changed.add(origin);
  }

  /** Makes an offer due even without heads, so that the peer learns this node's session. */
  void greet() {
    greeted = false;
    offers.clear();
  }

  /** Starts over if the peer has. */
  void heard(long peersSession, HeadsState state) {
    if (session.isPresent() && session.getAsLong() != peersSession) {
      greet();
      addAll(state);
    }
    session = OptionalLong.of(peersSession);
  }

  boolean isEmpty() {
    return greeted && changed.isEmpty() && backlog.isEmpty();
  }

  /** The heads of the next offer. */
  List<Head> next(long number, HeadsState state, boolean withBacklog) {
    Map<Origin, List<Head>> offer = new LinkedHashMap<>();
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
      if (!essential.isEmpty()) {
        backlog.add(origin);
        offer.put(origin, essential);
        heads.addAll(essential);
        bytes += essential.stream().mapToLong(head -> head.encode().length).sum();
      }
    }
    offers.put(number, offer);
    if (offers.size() > MAX_OFFERS) {
      offers.remove(offers.keySet().iterator().next());
    }
    return heads;
  }

  void acknowledged(HeadMessage.Response response, HeadsState state) {
    Map<Origin, List<Head>> offer = offers.remove(response.number());
    if (offer != null) {
      greeted = true;
      for (Origin origin : response.accepted()) {
        if (state.log(origin).essential().equals(offer.get(origin))) {
          backlog.remove(origin);
        }
      }
    }
  }
}
