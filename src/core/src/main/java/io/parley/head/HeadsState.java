package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.crdt.OriginMap;
import io.parley.head.HeadSignature.Role;
import io.parley.tlog.VerifierKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's heads and keys at one moment. Immutable; any thread may read it.
 *
 * @param keys this node's own, and those that their owners have sent to it; the oldest first
 */
public record HeadsState(OriginMap<SignedLog> logs, List<PublicKeys> keys) {
  /** Nothing is signed, and no key is known. */
  public static final HeadsState EMPTY = new HeadsState(OriginMap.of(Map.of()), List.of());

  static final int MAX_KEYS = 4096;
  private static final int MAX_KEYS_PER_NODE = 8;

  /** Copies the list. */
  public HeadsState {
    keys = List.copyOf(keys);
  }

  /** The heads of a log, which may be none. */
  public SignedLog log(Origin origin) {
    SignedLog log = logs.get(origin);
    return log == null ? SignedLog.empty(origin) : log;
  }

  /** The keys that a node has used last. */
  public Optional<PublicKeys> current(String node) {
    return keysOf(node).reduce((earlier, later) -> later);
  }

  private Stream<PublicKeys> keysOf(String node) {
    return keys.stream().filter(one -> one.node().equals(node));
  }

  /** The evidence about all logs, the newest first. */
  public List<Evidence> evidence() {
    List<Evidence> all = new ArrayList<>();
    logs.forEach((origin, log) -> all.addAll(log.evidence()));
    all.sort(Comparator.comparingLong(Evidence::time).reversed());
    return all;
  }

  /** Whether the head has a valid signature by a key that is known to be its writer's. */
  public boolean isAuthentic(Head head) {
    return head.signatures().stream()
        .anyMatch(
            one ->
                one.role() == Role.WRITER
                    && isWritersKey(head.origin(), one.key())
                    && head.verifies(one));
  }

  /** Whether the log's node has sent this key, or the log's heads here already have it. */
  boolean isWritersKey(Origin origin, VerifierKey key) {
    return keysOf(origin.node())
            .anyMatch(one -> Arrays.equals(one.log().publicKey(), key.publicKey()))
        || log(origin).heads().stream()
            .flatMap(head -> head.signatures().stream())
            .anyMatch(one -> one.role() == Role.WRITER && one.key().equals(key));
  }

  HeadsState with(SignedLog log) {
    return new HeadsState(logs.with(log.origin(), log), keys);
  }

  /**
   * Makes these keys their node's current ones, by moving or adding them to the end of the list. At
   * a limit, the node's oldest keys are dropped, or the oldest of all.
   */
  HeadsState with(PublicKeys current) {
    List<PublicKeys> all = new ArrayList<>(keys);
    List<PublicKeys> earlier = keysOf(current.node()).toList();
    if (!all.remove(current) && earlier.size() >= MAX_KEYS_PER_NODE) {
      all.remove(earlier.get(0));
    }
    all.add(current);
    return new HeadsState(logs, all.subList(Math.max(0, all.size() - MAX_KEYS), all.size()));
  }
}
