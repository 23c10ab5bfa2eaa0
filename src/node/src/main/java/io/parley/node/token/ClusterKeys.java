package io.parley.node.token;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.parley.gossip.Peer;
import io.parley.head.PublicKeys;
import io.parley.json.JsonLibrary;
import io.parley.merkle.Hash;
import io.parley.node.state.DefinitionService;
import io.parley.replica.internal.kind.Definition;
import io.parley.tlog.VerifierKey;
import jakarta.json.JsonObject;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which signing keys belong, or once belonged, to this cluster's nodes. Thread-safe.
 *
 * <p>An API token stays valid after its node is gone. Its record names the key, but does not prove
 * that the key was this cluster's, because an import brings another cluster's records, often with
 * the same node ids. So each node signs a list of the trusted keys that have API tokens, and later
 * nodes trust what a trusted key has listed.
 */
final class ClusterKeys {
  private static final String KIND = "token-keys";

  /**
   * Precedes the signed text, so that a signature of anything else cannot pass for that of a list.
   */
  private static final String PURPOSE = "parley token keys ";

  private static final int MAX_CACHED = 256;

  final VerifierKey own;
  private final Tokens.Parts parts;
  private final Records records;
  private final Cache<Definition, List<VerifierKey>> verified =
      Caffeine.newBuilder().maximumSize(MAX_CACHED).executor(Runnable::run).build();

  /** The keys that were trusted at the previous call of {@link #publish}. Guarded by this. */
  private Set<VerifierKey> trustedBefore = Set.of();

  ClusterKeys(Tokens.Parts parts, Records records) {
    this.parts = parts;
    this.records = records;
    this.own = parts.keys().publicKeys().log();
  }

  /**
   * The key that this node or one of its peers signs with now. It is empty for a removed or
   * imported node, although the key of such a node stays known for its log.
   */
  Optional<VerifierKey> present(String node) {
    if (node.equals(parts.node())) {
      return Optional.of(own);
    }
    return parts.writer().status().peers().stream()
            .anyMatch(peer -> peer.node().equals(node) && peer.state() != Peer.State.REMOVED)
        ? parts.heads().get().current(node).map(PublicKeys::log)
        : Optional.empty();
  }

  /** The present keys, this node's earlier ones, and all that a trusted key has listed. */
  Set<VerifierKey> trusted() {
    return trusted(peer -> true);
  }

  private Set<VerifierKey> trusted(Predicate<Peer> peers) {
    Queue<VerifierKey> open = new ArrayDeque<>(List.of(own));
    parts.heads().get().keys().stream()
        .filter(one -> one.node().equals(parts.node()))
        .forEach(one -> open.add(one.log()));
    parts.writer().status().peers().stream()
        .filter(peers)
        .forEach(peer -> present(peer.node()).ifPresent(open::add));
    Set<VerifierKey> trusted = new HashSet<>();
    for (VerifierKey key = open.poll(); key != null; key = open.poll()) {
      if (trusted.add(key)) {
        open.addAll(listedBy(key));
      }
    }
    return trusted;
  }

  /** The keys in a signer's list; none if it has no list, or if the signature is wrong. */
  private List<VerifierKey> listedBy(VerifierKey signer) {
    String name = nameOf(signer);
    for (Definition list : parts.definitions().all(KIND)) {
      if (list.name().equals(name)) {
        return verified.get(list, _ -> verify(list, signer));
      }
    }
    return List.of();
  }

  private static List<VerifierKey> verify(Definition list, VerifierKey signer) {
    JsonObject json = ClaimsJson.parse(list.json());
    String keys = json.getString("keys", "");
    try {
      return signer.verifies(
              PURPOSE + keys, Base64.getDecoder().decode(json.getString("signature", "")))
          ? Stream.of(keys.split(" ", -1)).map(VerifierKey::parse).toList()
          : List.of();
    } catch (IllegalArgumentException e) {
      return List.of();
    }
  }

  private static String nameOf(VerifierKey signer) {
    return Hash.sha256(signer.publicKey()).hex();
  }

  /** Writes this node's list again if it lacks a key. Call it every few seconds. */
  synchronized void publish() {
    Set<VerifierKey> used = new HashSet<>(records.now().signers().values());
    used.remove(own);
    if (used.isEmpty()) {
      return;
    }
    // An import may have brought the key of another cluster's n3. If an n3 then joins this
    // cluster, that key passes for the new peer's until the peer has sent its own. A listed
    // key stays trusted, so a key is listed only if it was trusted through live peers at two
    // calls in a row.
    Set<VerifierKey> before = trustedBefore;
    trustedBefore = trusted(peer -> peer.state() == Peer.State.LIVE);
    used.retainAll(before);
    used.retainAll(trustedBefore);
    if (!listedBy(own).containsAll(used)) {
      String keys =
          used.stream().map(VerifierKey::toString).sorted().collect(Collectors.joining(" "));
      JsonObject json =
          JsonLibrary.PROVIDER
              .createObjectBuilder()
              .add("keys", keys)
              .add(
                  "signature",
                  Base64.getEncoder().encodeToString(parts.keys().signLine(PURPOSE + keys)))
              .build();
      // Nothing is removed here: removing() makes a write to which no storage limit applies.
      records.commit(
          parts
              .cells()
              .removing(
                  batch -> DefinitionService.record(batch, KIND, nameOf(own), json.toString())));
    }
  }
}
