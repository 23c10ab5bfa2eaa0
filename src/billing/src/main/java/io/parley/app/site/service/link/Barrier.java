package io.parley.app.site.service.link;

import io.parley.app.site.service.transfer.Host;
import io.parley.app.site.service.transfer.Sender;
import io.parley.replica.Stamp;
import org.jspecify.annotations.Nullable;

/**
 * Finds out when this node has all entries that any node of its site had written by some time. It
 * makes a marker write, and waits until that write is <b>stable</b>: every node has it, and this
 * node has all that they wrote before. For one thread.
 */
final class Barrier {
  private final Host host;
  private @Nullable Stamp marker;

  /** The wanted time for which the marker was written. */
  private long markerFor;

  /**
   * What this node had when the marker became stable. It is not updated, so that a steady flow of
   * later entries cannot keep the caller from catching up.
   */
  private Sender.@Nullable Complete reached;

  Barrier(Host host) {
    this.host = host;
  }

  /**
   * Writes a marker for the wanted time if there is none yet. Returns null until the marker is
   * stable, and then its time and what this node had at that point. It does not wait for that.
   */
  Sender.@Nullable Complete await(long wanted) {
    Stamp stamp = marker;
    // A new marker is also needed if this node's state no longer includes the old one.
    if (stamp == null
        || markerFor != wanted
        || stamp.version() > host.state().version(stamp.origin())) {
      stamp = new LinkRecords(host).barrier();
      marker = stamp;
      markerFor = wanted;
      reached = null;
    }
    if (!host.reports().isStable(stamp)) {
      reached = null;
    } else if (reached == null) {
      reached = new Sender.Complete(stamp.timestamp(), host.state().version());
    }
    return reached;
  }

  void reset() {
    marker = null;
  }
}
