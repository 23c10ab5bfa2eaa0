package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.tlog.VerifierKey;
import java.util.List;

/**
 * The keys by which others check a node's signatures.
 *
 * @param log signs all the node's own logs
 * @param witness cosigns the logs of other nodes
 */
public record PublicKeys(String node, VerifierKey log, VerifierKey witness) {
  /** Names two raw Ed25519 keys. Refuses bad values with an {@link IllegalArgumentException}. */
  public static PublicKeys of(String node, byte[] log, byte[] witness) {
    return new PublicKeys(
        Origin.requireNodeId(node),
        new VerifierKey(KeyNames.node(node), VerifierKey.Type.SIGNATURE, log),
        new VerifierKey(KeyNames.witness(node), VerifierKey.Type.COSIGNATURE, witness));
  }

  /** The canonical bytes of a list. */
  public static byte[] encode(List<PublicKeys> all) {
    return Fields.encode(
        to ->
            to.records(
                all,
                (keys, one) ->
                    one.text(keys.node)
                        .bytes(keys.log.publicKey())
                        .bytes(keys.witness.publicKey())));
  }

  /** Reads what {@link #encode} wrote, or throws an {@link IllegalArgumentException}. */
  public static List<PublicKeys> decode(byte[] bytes) {
    return Fields.decode(
        bytes,
        in ->
            in.records(
                HeadsState.MAX_KEYS, one -> of(one.name(), Fields.bytes(one), Fields.bytes(one))));
  }
}
