package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.replica.Digest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Carries the sender's digest: the last version and the hashes of each origin that it has. The
 * receiver works out from it which cells either node lacks.
 *
 * @param exchange chosen by the node that began the exchange; an answer repeats it
 * @param wall the sender's clock, microseconds since the epoch, right or wrong
 * @param want when the receiver should send what the sender lacks
 * @param answer whether the receiver should answer with its own digest
 * @param report what the sender says about itself; null: nothing
 */
public record DigestMessage(
    Origin sender,
    long exchange,
    long wall,
    Digest digest,
    Want want,
    Answer answer,
    @Nullable NodeReport report)
    implements Message {

  /** A message without a report. */
  public DigestMessage(
      Origin sender, long exchange, long wall, Digest digest, Want want, Answer answer) {
    this(sender, exchange, wall, digest, want, answer, null);
  }

  /** When to send the sender what it lacks. */
  public enum Want {
    /** Never, because the cells are already on their way. */
    NOTHING,
    /**
     * If a missing cell is older than a push takes to arrive. Newer cells are probably on their
     * way.
     */
    LOST,
    /** Always. */
    ALL
  }

  /** When to answer a digest with one's own. */
  public enum Answer {
    /** Never: this digest is itself an answer, or only asks for the next page. */
    NEVER,
    /** If the sender has something that the receiver lacks, or if it wants nothing. */
    IF_BEHIND,
    /** Always: the sender has just started and must learn what its peers know about it. */
    ALWAYS
  }

  /** Refuses nulls. */
  public DigestMessage {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(digest, "digest");
    Objects.requireNonNull(want, "want");
    Objects.requireNonNull(answer, "answer");
  }

  /** An upper bound of what one origin takes in a digest, bytes. */
  private static final int SUMMARY_BYTES = 200;

  @Override
  public long weight() {
    return weight(digest, report);
  }

  static long weight(Digest digest, @Nullable NodeReport report) {
    return (long) SUMMARY_BYTES * digest.size() + (report == null ? 0 : report.weight());
  }
}
