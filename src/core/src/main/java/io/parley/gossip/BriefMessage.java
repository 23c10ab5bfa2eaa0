package io.parley.gossip;

import io.parley.crdt.Origin;
import io.parley.gossip.DigestMessage.Answer;
import io.parley.gossip.DigestMessage.Want;
import io.parley.replica.BriefDigest;
import io.parley.replica.Digest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The sender's digest, shortened for a receiver that probably has nearly the same state. A receiver
 * that cannot expand it fetches the buckets that differ.
 *
 * <p>Parameters are those of {@link DigestMessage}.
 */
public record BriefMessage(
    Origin sender,
    long exchange,
    long wall,
    BriefDigest digest,
    Want want,
    Answer answer,
    @Nullable NodeReport report)
    implements Message {

  /** A message without a report. */
  public BriefMessage(
      Origin sender, long exchange, long wall, BriefDigest digest, Want want, Answer answer) {
    this(sender, exchange, wall, digest, want, answer, null);
  }

  /** Refuses nulls. */
  public BriefMessage {
    Objects.requireNonNull(sender, "sender");
    Objects.requireNonNull(digest, "digest");
    Objects.requireNonNull(want, "want");
    Objects.requireNonNull(answer, "answer");
  }

  /** This message with the expanded digest. */
  public DigestMessage with(Digest all) {
    return new DigestMessage(sender, exchange, wall, all, want, answer, report);
  }

  @Override
  public long weight() {
    return DigestMessage.weight(digest.listed(), report);
  }
}
