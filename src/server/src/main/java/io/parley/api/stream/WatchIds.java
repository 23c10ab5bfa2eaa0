package io.parley.api.stream;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Forms and checks the event ids of a watch, from which a client resumes at any node.
 *
 * <p>An id is a version vector with two parts. The <b>position</b> says up to where the client has
 * all changes. Values are read after that position was taken and may be newer, so the id also has
 * the versions that the client may have been <b>shown</b>. A node that lacks those must reset the
 * client. They are stored under an alias of their origin.
 */
@NullMarked
final class WatchIds {
  private WatchIds() {}

  /**
   * @param position the client has every change up to here
   * @param shown covers every value that the client has
   */
  static VersionVector of(VersionVector position, VersionVector shown) {
    VersionVector id = position;
    for (Map.Entry<Origin, Long> ahead : shown.above(position).entrySet()) {
      id = id.with(alias(ahead.getKey()), ahead.getValue());
    }
    return id;
  }

  /**
   * Whether a watch can continue from this id without a reset. The id must share an origin with
   * this node, and this node must have every write that the id names. A version under an alias is
   * compared with that of its real origin. A real origin that is ahead of this node fails the same
   * test, because the node has nothing under that origin's alias.
   */
  static boolean canResume(VersionVector id, VersionVector here) {
    return id.minimum(here).size() > 0
        && id.above(here).entrySet().stream()
            .allMatch(unknown -> here.get(alias(unknown.getKey())) >= unknown.getValue());
  }

  /**
   * Maps an origin to its alias, and an alias back. Incarnations are random, so no real origin has
   * this one.
   */
  private static Origin alias(Origin origin) {
    return new Origin(origin.node(), origin.incarnation() ^ Long.MAX_VALUE);
  }
}
