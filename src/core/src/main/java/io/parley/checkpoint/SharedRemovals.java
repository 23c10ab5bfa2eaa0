package io.parley.checkpoint;

import io.parley.replica.CheckpointCells;
import io.parley.replica.Limits;
import io.parley.replica.RemovalCell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces many single removals with one shared removal. A checkpoint's removal must stay as long
 * as its opening may still arrive from a node that was cut off. All removals are in memory. Each
 * series combines its own removals.
 *
 * <p>A shared removal covers all checkpoints with an id prefix that were opened up to some time
 * ({@link RemovalCell}). The prefix and the time must spare every checkpoint that is retained, and
 * any that may still be open behind a partition.
 */
final class SharedRemovals {
  /** How many single removals may accumulate before a shared removal replaces them. */
  private static final int FEW = 64;

  /** Above this many single removals, those older than {@link #SHORT_MICROS} are combined too. */
  private static final int MANY = 4096;

  private static final long SHORT_MICROS = TimeUnit.HOURS.toMicros(1);

  private SharedRemovals() {}

  /** Removals of single checkpoints. */
  static Stream<RemovalCell> singles(CheckpointCells cells) {
    return cells.all().stream()
        .filter(RemovalCell.class::isInstance)
        .map(RemovalCell.class::cast)
        .filter(removal -> !removal.ofMany());
  }

  /**
   * A shared removal to write.
   *
   * @param ids an id pattern of {@link RemovalCell}
   * @param opened the latest opening that it covers
   */
  record Shared(@Nullable String series, @Nullable String ids, long opened) {}

  /** The shared removals to write. */
  static List<Shared> of(CheckpointCells cells, long nowMicros) {
    Map<Optional<String>, List<RemovalCell>> bySeries =
        singles(cells)
            .collect(
                Collectors.groupingBy(
                    one -> Optional.ofNullable(one.series()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    bySeries.values().removeIf(singles -> singles.size() <= FEW);
    List<Checkpoint> all = bySeries.isEmpty() ? List.of() : existing(cells);
    List<Shared> shared = new ArrayList<>();
    bySeries.forEach(
        (key, singles) -> {
          String series = key.orElse(null);
          List<Checkpoint> present = all.stream().filter(one -> one.isIn(series)).toList();
          inSeries(present, singles, nowMicros)
              .forEach((ids, opened) -> shared.add(new Shared(series, ids, opened)));
        });
    return shared;
  }

  /** All checkpoints that exist, including one whose id another series has opened first. */
  private static List<Checkpoint> existing(CheckpointCells cells) {
    return cells.ids().stream().flatMap(id -> Checkpoint.ofEachSeries(cells, id).stream()).toList();
  }

  /** Maps each id pattern to the latest opening that it covers. */
  private static Map<String, Long> inSeries(
      List<Checkpoint> present, List<RemovalCell> singles, long nowMicros) {
    Map<String, Long> shared = ofPolicy(present, singles);
    // A shared removal would also cover an unknown checkpoint that is still collecting on the other
    // side of a network split. So only removals older than the longest timeout are combined, unless
    // there are so many that memory matters more.
    long minAge = singles.size() > MANY ? SHORT_MICROS : Limits.MAX_TIMEOUT_MICROS;
    List<RemovalCell> old = singles.stream().filter(r -> r.opened() <= nowMicros - minAge).toList();
    // One call combines either the policy's removals or the others. The policy's go first.
    return !shared.isEmpty() || old.size() <= FEW ? shared : combineByPrefix(present, old);
  }

  /**
   * Combines removals of the policy's checkpoints. If the result covers a checkpoint that is still
   * unknown here, that checkpoint is older than the retained ones and would be surplus anyway.
   */
  private static Map<String, Long> ofPolicy(List<Checkpoint> present, List<RemovalCell> singles) {
    long oldestRetained =
        present.stream()
            .filter(checkpoint -> checkpoint.id().startsWith(Checkpoints.POLICY_PREFIX))
            .mapToLong(Checkpoint::openedAt)
            .min()
            .orElse(Long.MAX_VALUE);
    LongSummaryStatistics opened =
        singles.stream()
            .filter(removal -> removal.name().startsWith(Checkpoints.POLICY_PREFIX))
            .mapToLong(RemovalCell::opened)
            .filter(one -> one < oldestRetained)
            .summaryStatistics();
    return opened.getCount() > FEW
        ? Map.of(Checkpoints.POLICY_PREFIX + "*", opened.getMax())
        : Map.of();
  }

  /**
   * Combines removals by id prefixes that match no older retained checkpoint. Otherwise a
   * long-lived checkpoint would keep all later removals in memory.
   *
   * <p>Suppose that "audit" was opened on Monday and is retained, and that "shop-1" to "shop-100"
   * were opened on Tuesday and are removed. A removal of all ids up to Tuesday would take "audit"
   * too. So the first round, which looks before Monday, finds nothing. The second finds 100
   * removals with the prefix "s", which "audit" lacks, and returns "s*" with the time of
   * "shop-100".
   */
  private static Map<String, Long> combineByPrefix(
      List<Checkpoint> retained, List<RemovalCell> old) {
    TreeSet<String> olderIds = new TreeSet<>();
    List<Checkpoint> present =
        retained.stream().sorted(Comparator.comparingLong(Checkpoint::openedAt)).toList();
    // Round i considers the removals that were opened before the i-th retained checkpoint, and the
    // last round considers all. Their time spares that checkpoint and all later ones, so their
    // prefix need only avoid olderIds. While that is empty, the pattern is null, which covers all
    // ids. The first round that finds a large enough group wins, and a later call takes the rest.
    for (int i = 0; i <= present.size(); i++) {
      long before = i < present.size() ? present.get(i).openedAt() : Long.MAX_VALUE;
      Map<String, LongSummaryStatistics> groups = new TreeMap<>();
      for (RemovalCell removal : old) {
        String ids = removal.opened() < before ? uniquePrefix(removal.name(), olderIds) : null;
        if (ids != null) {
          groups.computeIfAbsent(ids, k -> new LongSummaryStatistics()).accept(removal.opened());
        }
      }
      groups.values().removeIf(group -> group.getCount() <= FEW);
      if (!groups.isEmpty()) {
        Map<String, Long> shared = new HashMap<>();
        groups.forEach(
            (ids, group) -> shared.put(ids.isEmpty() ? null : ids + "*", group.getMax()));
        return Collections.unmodifiableMap(shared);
      }
      if (i < present.size()) {
        olderIds.add(present.get(i).id());
      }
    }
    return Map.of();
  }

  /** The shortest prefix of an id that no other id shares; null if there is none. */
  private static @Nullable String uniquePrefix(String id, NavigableSet<String> others) {
    if (others.isEmpty()) {
      return "";
    }
    // Of all other ids, the two neighbours in sorted order share the most with this one. One more
    // character sets it apart: beside "shop-1", the prefix of "shelf-7" is "she".
    int length =
        1
            + Math.max(
                commonPrefixLength(id, others.floor(id)),
                commonPrefixLength(id, others.ceiling(id)));
    // A prefix of the greatest length would leave no room for the * of its pattern.
    return length > id.length() || length == Limits.MAX_CHECKPOINT_ID_CHARS
        ? null
        : id.substring(0, length);
  }

  private static int commonPrefixLength(String one, String other) {
    int length = 0;
    int max = other == null ? 0 : Math.min(one.length(), other.length());
    while (length < max && one.charAt(length) == other.charAt(length)) {
      length++;
    }
    return length;
  }
}
