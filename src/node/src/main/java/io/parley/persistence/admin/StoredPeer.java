package io.parley.persistence.admin;

import io.parley.crdt.Origin;
import java.util.Objects;
import java.util.Optional;

/**
 * A peer as it was last seen, registered or removed. Liveness is not stored.
 *
 * @param address where it was last seen; at most {@link #MAX_ADDRESS_CHARS} characters
 */
public record StoredPeer(String node, State state, Optional<String> address) {

  /** The state that an administrator or the membership gave the peer. */
  public enum State {
    /** It was a member, and nobody registered it. */
    MEMBER,
    REGISTERED,
    REMOVED,
    /** It was registered after its removal, and has yet to show that it has no unsent writes. */
    RETURNING,
    /** As {@link #RETURNING}, but only a peer has told of its removal, so nothing waits for it. */
    SCREENED
  }

  /** The longest host name is 253. */
  public static final int MAX_ADDRESS_CHARS = 255;

  /** Refuses an invalid node id or an address that is too long. */
  public StoredPeer {
    Origin.requireNodeId(node);
    Objects.requireNonNull(state, "state");
    if (address.isPresent() && address.get().length() > MAX_ADDRESS_CHARS) {
      throw new IllegalArgumentException(
          "address: got "
              + address.get().length()
              + " characters, want at most "
              + MAX_ADDRESS_CHARS);
    }
  }
}
