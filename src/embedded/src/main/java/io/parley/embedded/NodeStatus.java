package io.parley.embedded;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What an operator needs to know of a node.
 *
 * @param problems why the node is not ready, as sentences
 * @param warnings what is wrong although the node stays ready
 * @param backedUpTo the time up to which a backup has this node's writes, if there is one
 * @param unfinishedErasures how many erasures some node has yet to finish
 * @since 2.0.0
 */
public record NodeStatus(
    List<String> problems,
    List<Warning> warnings,
    Optional<Instant> backedUpTo,
    long unfinishedErasures) {
  public NodeStatus {
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }

  /**
   * Something that needs attention.
   *
   * @param code stays the same in later releases, and the manual lists it
   */
  public record Warning(String code, String message) {}

  public boolean isReady() {
    return problems.isEmpty();
  }
}
