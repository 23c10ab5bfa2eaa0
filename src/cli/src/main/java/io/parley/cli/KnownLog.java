package io.parley.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link AuditState} remembers of one log. A <b>head</b> is a log's signed size and root
 * hash.
 *
 * @param location where it was last read
 * @param audited how many entries were checked or reported as cut, from the start
 * @param heads the heads that are not yet proved to be part of a larger one. Usually there is one;
 *     a lagging node adds another, because it lacks the tiles for that proof
 * @param unlinked the heads for which the tiles of that proof were pruned. Another source may still
 *     have the tiles
 * @param evidence the file with two heads that contradict each other, if any
 */
record KnownLog(
    String location,
    long audited,
    List<SignedHead> heads,
    List<SignedHead> unlinked,
    @Nullable String evidence) {
  static final KnownLog NEW = new KnownLog("", 0, List.of(), List.of(), null);

  /**
   * Each unlinked head costs every audit a few requests, so the oldest beyond this number are
   * dropped.
   */
  private static final int MAX_UNLINKED = 16;

  long size() {
    return heads.stream().mapToLong(SignedHead::size).max().orElse(0);
  }

  /** Notes where the log was read, and adds a head that is not yet compared with the others. */
  KnownLog seen(SignedHead head, String where) {
    boolean known = heads.stream().anyMatch(old -> old.tree().equals(head.tree()));
    return new KnownLog(
        where,
        audited,
        known ? heads : Stream.concat(heads.stream(), Stream.of(head)).toList(),
        unlinked,
        evidence);
  }

  List<SignedHead> allHeads() {
    return Stream.concat(unlinked.stream(), heads.stream()).toList();
  }

  /**
   * Adds a head, and drops the older ones that it is proved to include. Larger heads stay as they
   * are.
   *
   * @param pruned the heads whose proof has failed for lack of tiles
   * @param accepted whether they become unlinked. Otherwise the next audit must prove them
   */
  KnownLog grownTo(SignedHead head, Set<SignedHead> pruned, boolean accepted) {
    List<SignedHead> unproved =
        heads.stream()
            .filter(old -> old.size() > head.size() || (!accepted && pruned.contains(old)))
            .toList();
    List<SignedHead> open =
        allHeads().stream()
            .filter(old -> !unproved.contains(old))
            .filter(
                old -> pruned.contains(old) || (old.size() > head.size() && unlinked.contains(old)))
            .toList();
    return new KnownLog(
        location,
        audited,
        Stream.concat(unproved.stream(), Stream.of(head)).toList(),
        open.subList(Math.max(0, open.size() - MAX_UNLINKED), open.size()),
        evidence);
  }

  KnownLog auditedTo(long size) {
    return new KnownLog(location, size, heads, unlinked, evidence);
  }

  KnownLog contradicted(Path file) {
    return new KnownLog(location, audited, heads, unlinked, file.toString());
  }
}
