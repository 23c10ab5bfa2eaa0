package io.parley.gossip;

import io.parley.crdt.Origin;

/** A message between nodes. Each kind validates itself; none is trusted before that. */
public sealed interface Message
    permits Ack,
        AckRequest,
        PageRequest,
        DigestMessage,
        BriefMessage,
        BucketRequest,
        BucketAnswer,
        PageMessage,
        PushMessage,
        RepairMessage,
        HeadMessage,
        RemovalMessage,
        ForkMessage {
  /** The origin under which the sending node writes now. */
  Origin sender();

  /** The most bytes that a message needs beyond its {@link #weight}: sender, flags and framing. */
  int ENVELOPE_BYTES = 1024;

  /** An upper bound of the bytes that its body needs in a message or in memory; for budgets. */
  long weight();
}
