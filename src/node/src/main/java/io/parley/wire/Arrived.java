package io.parley.wire;

import io.parley.checkpoint.TransferMessage;
import io.parley.crdt.Origin;
import io.parley.gossip.Message;
import org.jspecify.annotations.Nullable;

/**
 * A decoded message: either gossip or a transfer message.
 *
 * @param sender the claimed sender
 * @param gossip null for a transfer message
 * @param transfer null for gossip
 */
public record Arrived(Origin sender, @Nullable Message gossip, @Nullable TransferMessage transfer) {

  Arrived(Message gossip) {
    this(gossip.sender(), gossip, null);
  }

  Arrived(Origin sender, TransferMessage transfer) {
    this(sender, null, transfer);
  }
}
