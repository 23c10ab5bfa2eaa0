package io.parley.api.admin;

import io.parley.api.text.Json;
import io.parley.api.text.Times;
import io.parley.gossip.Fork;
import io.parley.gossip.NodeReport;
import io.parley.gossip.Peer;
import io.parley.gossip.PeerClock;
import io.parley.node.admin.PeerView;
import io.parley.node.monitor.NodeView;
import io.parley.node.monitor.Presence;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;

/** A peer as clients see it. */
final class PeerJson {
  private PeerJson() {}

  static JsonObjectBuilder of(PeerView view, List<NodeView> nodes) {
    Peer peer = view.peer();
    JsonObjectBuilder json =
        Json.object().add("node", peer.node()).add("state", Json.label(peer.state()));
    if (peer.lastHeardRound() >= 0) {
      json.add(
          "lastHeard",
          Json.object()
              .add("round", peer.lastHeardRound())
              .add("time", Times.rfc3339(peer.lastHeardMicros())));
    }
    json.add("lagKnown", view.lagKnown());
    json.add("inSync", view.inSync()).add("behind", view.behind()).add("ahead", view.ahead());
    // Only a live peer shows for how long it has lagged. At most one node matches.
    nodes.stream()
        .filter(one -> one.node().equals(peer.node()) && one.presence() == Presence.LIVE)
        .forEach(
            one ->
                json.add(
                    "behindFor",
                    (view.behind() == 0 ? Duration.ZERO : one.lag().behind()).toString()));
    if (peer.state() == Peer.State.LIVE && peer.report().filter(NodeReport::paused).isPresent()) {
      json.add("paused", true);
    }
    if (!peer.address().isEmpty()) {
      json.add("address", peer.address());
    }
    view.protocol().ifPresent(version -> json.add("protocol", version));
    if (view.duplicate()) {
      json.add("duplicate", true);
    }
    if (!view.forks().isEmpty()) {
      json.add("forks", Json.array(view.forks(), PeerJson::fork));
    }
    return json.add("clock", clock(peer.clock()));
  }

  private static JsonObjectBuilder fork(Fork fork) {
    return Json.object()
        .add("origin", fork.origin().toString())
        .add("version", fork.version())
        .add("here", fork.here().hex())
        .add("there", fork.there().hex());
  }

  private static JsonObjectBuilder clock(PeerClock clock) {
    JsonObjectBuilder json = Json.object().add("agrees", clock.agrees());
    clock.offset().ifPresent(micros -> json.add("offset", Times.duration(micros)));
    clock.refused().ifPresent(micros -> json.add("refusedAhead", Times.duration(micros)));
    return json;
  }
}
