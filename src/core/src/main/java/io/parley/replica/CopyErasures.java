package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Erases entries that escaped the erasure of their key because a fork was resolved at the same
 * time.
 *
 * <p>Resolving a fork writes the entries of one side again, as <b>copies</b> with new timestamps.
 * The erasure of a key covers only earlier entries, so one that another node wrote meanwhile covers
 * the original but not the copy. Each copy is therefore checked under its original's timestamp, and
 * gets an erasure of its own if need be. That happens once the copy is stable, because all such
 * erasures are here by then.
 *
 * <p>For example, an entry is appended at 10:00 on the side of a fork that will be given up. At
 * 10:05, n2 erases its key. At 10:06, n1 has not heard of that yet, resolves the fork and writes a
 * copy. The erasure does not cover an entry of 10:06, so n1 later erases the copy by itself.
 */
public final class CopyErasures {
  private static final String KEY = "fork-copies";
  private static final int PAGE_ENTRIES = 512;
  private static final long PAGE_BYTES = 1 << 20;

  /**
   * The most ranges that fit a {@link LocalRecord}; older ones are dropped. Each incarnation adds
   * at most one.
   */
  private static final int MAX_RANGES = 8;

  /** The versions that are still to check. */
  private record Range(Origin origin, long after, long upTo) {
    static Range parse(String text) {
      String[] fields = text.split(" ", -1);
      return new Range(
          Origin.parse(fields[0]), Long.parseLong(fields[1]), Long.parseLong(fields[2]));
    }

    String text() {
      return origin + " " + after + " " + upTo;
    }
  }

  private CopyErasures() {}

  /** Notes that the batch's local writes after a version are copies. */
  public static void watch(LocalRecord.Source records, WriteBatch batch, long after) {
    List<Range> ranges = ranges(records, batch);
    // A second resolution under the same origin extends that origin's range. The range then
    // includes the ordinary writes in between, which step() skips because they have no
    // CopyNote.
    boolean continued =
        !ranges.isEmpty() && ranges.get(ranges.size() - 1).origin().equals(batch.current());
    long from = continued ? ranges.remove(ranges.size() - 1).after() : after;
    ranges.add(new Range(batch.current(), from, batch.version(batch.current())));
    save(ranges.subList(Math.max(0, ranges.size() - MAX_RANGES), ranges.size()), batch);
  }

  /** Checks the next stable copies, and returns whether there were any. */
  public static boolean step(
      Replica replica, LocalRecord.Source records, VersionVector stable, WriteBatch batch) {
    // Without an erased key there is nothing to find, and an idle node needs no query.
    List<Range> ranges =
        replica.removals().hasErasedKeys() ? ranges(records, batch) : new ArrayList<>();
    if (ranges.isEmpty() || stable.get(ranges.get(0).origin()) < ranges.get(0).upTo()) {
      return false;
    }
    Range range = ranges.remove(0);
    List<Entry> page =
        replica
            .store()
            .entries(range.origin(), range.after(), range.upTo(), PAGE_ENTRIES, PAGE_BYTES);
    // Ask why the copy would have no body if it had its original's timestamp. (A note is
    // parsed from text and may name a time before 1970, which counts as 0.) If the cause is an
    // erasure, the Absence has that erasure's reason, and a new ErasureCell with the same
    // reason erases just this copy. For any other cause the reason is null, and nothing is
    // written.
    for (Entry copy : page) {
      CopyNote.in(copy)
          .flatMap(
              note ->
                  replica
                      .removals()
                      .absence(
                          copy.at(
                              new Stamp(
                                  copy.origin(), copy.version(), Math.max(0, note.timestamp())))))
          .map(Absence::reason)
          .ifPresent(
              reason ->
                  batch.write(
                      stamp ->
                          new ErasureCell(
                              stamp,
                              reason,
                              null,
                              copy.digest(),
                              null,
                              List.of(),
                              EntryRef.of(copy))));
    }
    if (!page.isEmpty()) {
      ranges.add(0, new Range(range.origin(), page.get(page.size() - 1).version(), range.upTo()));
    }
    save(ranges, batch);
    return true;
  }

  private static List<Range> ranges(LocalRecord.Source records, WriteBatch batch) {
    LocalRecord staged = batch.attached(LocalRecord.class).get(KEY);
    Optional<String> text = staged == null ? records.read(KEY) : Optional.ofNullable(staged.text());
    return text.orElse("")
        .lines()
        .map(Range::parse)
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static void save(List<Range> ranges, WriteBatch batch) {
    batch.attach(
        new LocalRecord(
            KEY,
            ranges.isEmpty()
                ? null
                : ranges.stream().map(Range::text).collect(Collectors.joining("\n"))));
  }
}
