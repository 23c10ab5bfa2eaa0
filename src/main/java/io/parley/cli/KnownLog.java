package io.parley.cli;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What audits remember of one log.
 *
 * @param location where it was last read
 * @param audited how many entries were checked, from the start
 * @param heads those that are not yet proved to be part of a larger one. Usually there is one; a
 *     lagging node adds another, because it lacks the tiles for that proof
 * @param evidence the file with two heads that contradict each other, if any
 */
record KnownLog(String location, long audited, List<SignedHead> heads, @Nullable String evidence) {
  static final KnownLog NEW = new KnownLog("", 0, List.of(), null);

  long size() {
    return heads.stream().mapToLong(SignedHead::size).max().orElse(0);
  }

  /** Also remembers a head that is not yet compared with the others. */
  KnownLog seen(SignedHead head, String where) {
    boolean known = heads.stream().anyMatch(old -> old.tree().equals(head.tree()));
    return new KnownLog(
        where,
        audited,
        known ? heads : Stream.concat(heads.stream(), Stream.of(head)).toList(),
        evidence);
  }

  /** Drops the heads that this one is proved to include. */
  KnownLog grownTo(SignedHead head) {
    Stream<SignedHead> larger = heads.stream().filter(old -> old.size() > head.size());
    return new KnownLog(
        location, audited, Stream.concat(larger, Stream.of(head)).toList(), evidence);
  }

  KnownLog auditedTo(long size) {
    return new KnownLog(location, size, heads, evidence);
  }

  KnownLog contradicted(Path file) {
    return new KnownLog(location, audited, heads, file.toString());
  }
}
