package io.parley.gossip.internal.cluster;

import io.parley.crdt.VersionVector;
import io.parley.gossip.Acknowledgements;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how far this node has caught up with one peer. A <b>report</b> lists all versions that the
 * peer had at one moment. Once this node has reached a report, it has every write that the peer had
 * then, which writes of sets and maps need to find their rivals ({@link Acknowledgements}).
 */
public final class WholeReports {
  private VersionVector reached = VersionVector.EMPTY;

  /**
   * The report to catch up with; null if all are reached. It stays while newer reports arrive,
   * because a node that always aimed at the latest report of a busy peer might never reach one.
   */
  private @Nullable VersionVector awaited;

  private VersionVector latest = VersionVector.EMPTY;

  /** The latest report of which this node has everything. */
  public VersionVector reached() {
    return reached;
  }

  /** Takes a report, which may be older than one before it. */
  public void add(VersionVector report) {
    latest = latest.merge(report);
    if (awaited == null) {
      awaited = latest;
    }
  }

  /** Takes a report in place of those not yet reached, which a peer may have lost with its disk. */
  public void replace(VersionVector report) {
    latest = report;
    if (awaited == null || !report.covers(awaited)) {
      awaited = report;
    }
  }

  /** Returns whether a further report is reached with these versions. */
  public boolean advance(VersionVector here) {
    if (awaited == null || !here.covers(awaited)) {
      return false;
    }
    boolean all = here.covers(latest);
    reached = reached.merge(all ? latest : awaited);
    awaited = all ? null : latest;
    return true;
  }
}
