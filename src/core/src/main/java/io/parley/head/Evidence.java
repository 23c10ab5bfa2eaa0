package io.parley.head;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.FieldReader;
import io.parley.replica.FieldWriter;
import java.util.List;

/**
 * Evidence that a signed head and a copy of its log do not match, which is kept for operators. The
 * log contradicts the head, or no longer reaches it.
 *
 * @param peer the node that sent the head or the entries; this node if none did
 * @param time microseconds since 1970
 * @param heads that head, followed by a head of the other history if there is one
 * @param size where the roots were compared
 * @param foundRoot the other history's root at that size
 * @param proof with two heads, the consistency proof from that root to the second. It lets anyone
 *     confirm that they contradict each other
 */
public record Evidence(
    Kind kind,
    String peer,
    long time,
    List<Head> heads,
    long size,
    Hash foundRoot,
    List<Hash> proof) {

  /** What was found. The order of the constants is part of the stored format. */
  public enum Kind {
    /** This node and a peer hold different histories. */
    FORK,
    /** A peer sent entries that contradict a head. They were refused. */
    RELAY,
    /** This node's log has lost or given up entries that a head covers. */
    WITHDRAWN
  }

  /** Copies the lists. Refuses evidence without a head. */
  public Evidence {
    heads = List.copyOf(heads);
    proof = List.copyOf(proof);
    if (heads.isEmpty()) {
      throw new IllegalArgumentException("heads: got none, want one or two");
    }
  }

  /** The log's origin. */
  public Origin origin() {
    return heads.get(0).origin();
  }

  /** One sentence for operators. */
  public String detail() {
    return switch (kind) {
      case FORK ->
          heads.size() > 1
              ? "Two signed heads of %s differ within the first %s entries"
                  .formatted(origin(), size)
              : "The first %s entries of %s at this node contradict a signed head from %s"
                  .formatted(size, origin(), peer);
      case RELAY ->
          "Entries of %s from %s were refused: with them, the log here would contradict its signed head of size %s"
              .formatted(origin(), peer, heads.get(0).size());
      case WITHDRAWN ->
          "The signed head of %s of size %s no longer matches the log here, after restamping, a resolved fork or lost commits"
              .formatted(origin(), heads.get(0).size());
    };
  }

  /**
   * Whether the other evidence adds nothing to this one. That is so if it is of the same kind, has
   * no more heads, and either comes from the same peer or is a fork between the same roots.
   */
  boolean covers(Evidence other) {
    return kind == other.kind
        && heads.size() >= other.heads.size()
        && (peer.equals(other.peer) || (kind == Kind.FORK && roots().containsAll(other.roots())));
  }

  List<Hash> roots() {
    return heads.stream().map(Head::root).toList();
  }

  void write(FieldWriter to) {
    Fields.choice(kind, to).text(peer).number(time).records(heads, Head::write);
    Fields.path(proof, to.number(size).hash(foundRoot));
  }

  static Evidence read(FieldReader in) {
    return new Evidence(
        Fields.choice("kind", Kind.values(), in),
        in.name(),
        in.number(),
        in.records(2, Head::read),
        in.natural(),
        in.hash(),
        Fields.path(in));
  }
}
