package io.parley.node.erasure;

import java.util.List;
import java.util.stream.Stream;

/**
 * Whether the erasures are finished at every node and in the archive.
 *
 * @param since the time of the oldest unfinished one, in microseconds since the epoch; 0 if none
 * @param incomplete what erasures could not search, so that data may remain once they are finished
 */
public record ErasureStatus(
    int unfinished,
    long since,
    boolean overdue,
    List<Hold> heldBy,
    List<IncompleteSearches.Item> incomplete) {
  static final ErasureStatus FINISHED = new ErasureStatus(0, 0, false, List.of());

  /**
   * What an erasure waits for at one node.
   *
   * @param detail a sentence for an administrator
   */
  public record Hold(String node, String kind, String detail) {}

  /** Copies the lists. */
  public ErasureStatus {
    heldBy = List.copyOf(heldBy);
    incomplete = List.copyOf(incomplete);
  }

  ErasureStatus(int unfinished, long since, boolean overdue, List<Hold> heldBy) {
    this(unfinished, since, overdue, heldBy, List.of());
  }

  ErasureStatus with(List<IncompleteSearches.Item> searches) {
    return new ErasureStatus(unfinished, since, overdue, heldBy, searches);
  }

  public ErasureStatus alsoHeldBy(Hold hold) {
    List<Hold> all = Stream.concat(heldBy.stream(), Stream.of(hold)).toList();
    return new ErasureStatus(unfinished, since, overdue, all, incomplete);
  }

  /**
   * Whether no erasure is left to do. The count alone does not tell: a node that has just started
   * counts 0, and has a hold which says that it has yet to read its erasures.
   */
  public boolean finished() {
    return unfinished == 0 && heldBy.isEmpty();
  }
}
