package io.parley.replica.internal.history;

/**
 * Marks a start after which a node continued its origin. If another copy of its database has done
 * so too, that is a fork. Different entries show in the log's root, but different changes of a
 * counter do not. The marks reveal such a fork, because each names the previous one, and two
 * histories have different starts. A mark is written with the start's first writes, and stays.
 *
 * <p>Stored data can also hold marks of {@linkplain #isLone lone starts}, and <b>reminders</b>,
 * which only name a mark. No node writes either.
 *
 * @param version of the cell that holds it; ignored when it is written, because the stamp decides
 * @param start the timestamp of the first write after the start, which identifies it; 0 in a
 *     reminder
 * @param after the origin's version at that start; 0 in a reminder
 * @param entries the size of the origin's log at that start; 0 in a reminder
 * @param previous the {@code start} of the origin's latest earlier mark, which for a reminder is
 *     the mark that it names; 0 if there is none
 * @param previousVersion the version of that mark
 * @param last in a mark, whether no known peer was missing; in a reminder, whether it was the final
 *     one
 */
public record StartMark(
    long version,
    long start,
    long after,
    long entries,
    long previous,
    long previousVersion,
    boolean last) {

  /** Whether it marks a start at which the node had not heard from a peer that it knew. */
  public boolean isLone() {
    return !isReminder() && !last;
  }

  /** Whether it only refers to an earlier mark. */
  public boolean isReminder() {
    return start == 0;
  }
}
