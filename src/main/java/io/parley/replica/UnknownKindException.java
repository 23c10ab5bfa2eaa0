package io.parley.replica;

/** A kind of cell is not written, because a node would not understand it. Nothing has changed. */
public final class UnknownKindException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /**
   * @param node the node that does not know the kind
   * @param since the first version of the protocol that does
   */
  public UnknownKindException(String node, int since) {
    super(
        ("protocol: node %s has not said that it knows this kind of write, want version %d of the"
                + " protocol there; upgrade or start it, or remove it from the peers")
            .formatted(node, since));
  }

  /**
   * @param what names the feature, in the plural
   */
  UnknownKindException(String what, String node, int since) {
    super(
        ("protocol: %s need version %d of the protocol, which node %s has not announced;"
                + " upgrade or start it, or remove it from the peers")
            .formatted(what, since, node));
  }
}
