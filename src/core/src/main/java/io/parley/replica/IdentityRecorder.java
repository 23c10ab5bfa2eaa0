package io.parley.replica;

import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.internal.dedup.CopyRule;
import io.parley.replica.internal.dedup.CutIdentitiesCell;
import io.parley.replica.internal.dedup.IdWindowCell;
import io.parley.replica.internal.dedup.SourceCell;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.IdentityRecords;
import io.parley.replica.internal.identity.SourceNumbers;
import io.parley.replica.internal.scan.CellMerge;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lets identities outlive their entries, so that a repeated append is recognised after retention
 * has removed the first (I15). Before a block is cut, it lists the block's identities in a {@link
 * CutIdentitiesCell}, and it deletes that list when no node needs it any more. It also replicates
 * the sequence numbers that sources have used, in {@link SourceCell}s. Use it for one batch.
 *
 * <p>For example, a stream keeps entries for a day, n1 remembers ids for a day, and n2 for a week.
 * When n1 cuts Monday's entries on Tuesday, it lists their identities ({@link #remember}), so that
 * n2 still recognises a retry on Friday. The list is replicated, and a deletion reaches every node.
 * So n1 may {@link #forget} it only after the longest of all windows, here n2's week. It learns of
 * that window from n2's {@link IdWindowCell}.
 */
final class IdentityRecorder implements IdentityRecords<EntrySummary> {
  private final LogIndex index;
  private final IdentityIndex<Store> identities;
  private final WriteBatch batch;
  private final Predicate<String> registered;
  private final CopyRule rule;

  /** See {@link #longestRetention()}; 0 until it is needed. */
  private long longestRetention;

  IdentityRecorder(LogIndex index, WriteBatch batch, Predicate<String> registered) {
    this.index = index;
    this.identities = Objects.requireNonNull(index.identities());
    this.batch = batch;
    this.registered = registered;
    this.rule = new CopyRule(index);
  }

  @Override
  public void remember(List<EntrySummary> block, VersionVector stable, long now) {
    List<Entry> entries =
        block.stream()
            .filter(one -> one.header().identity() != null)
            .map(EntrySummary::entry)
            .toList();
    // The block needs no list if it has no identities, or has its list already.
    if (!entries.isEmpty()
        && batch.named(CutIdentitiesCell.KIND, CutIdentitiesCell.nameOf(entries)).isEmpty()
        && areNeeded(entries, stable, now)) {
      batch.write(stamp -> CutIdentitiesCell.of(stamp, entries));
    }
  }

  @Override
  public List<String> due(String after, long now, int max) {
    return identities.blocks(after, CutIdentitiesCell.firstNameAt(now - longestRetention()), max);
  }

  @Override
  public boolean forget(String block, VersionVector stable, long now) {
    for (CutIdentitiesCell cell : batch.named(CutIdentitiesCell.KIND, block)) {
      if (cell.live() && !areNeeded(cell.entries(), stable, now)) {
        batch.write(cell::tombstone);
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the list of these entries is still needed. It is while an entry is within some node's
   * window, because that node must recognise a retry. It is while an entry is not stable, because a
   * peer that lacks it may have accepted a copy. And it is while a copy still has its body, because
   * the feed must skip that copy for a consumer that has read the listed entry.
   */
  private boolean areNeeded(List<Entry> entries, VersionVector stable, long now) {
    return !areOutsideAllWindows(entries, now)
        || !entries.stream().allMatch(entry -> EntryRef.of(entry).isCoveredBy(stable))
        || hasCopyWithBody(entries);
  }

  private boolean areOutsideAllWindows(List<Entry> entries, long now) {
    return entries.stream().allMatch(entry -> now - entry.timestamp() > longestRetention());
  }

  private boolean hasCopyWithBody(List<Entry> entries) {
    Map<Hash, List<LogIndex.Location>> stored =
        index.locate(
            entries.stream().map(one -> one.header().identity()).collect(Collectors.toSet()));
    for (Entry entry : entries) {
      for (LogIndex.Location at : stored.getOrDefault(entry.header().identity(), List.of())) {
        if (!(at.origin().equals(entry.origin()) && at.version() == entry.version())
            && index
                .find(at)
                .filter(one -> one.hasBody() && rule.areCopies(entry, one))
                .isPresent()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * The longest time for which any registered node remembers ids, by this node's setting and the
   * others' latest declarations. The first call also stages this node's own declaration if the
   * others need it.
   */
  private long longestRetention() {
    if (longestRetention == 0) {
      Map<String, IdWindowCell> latest = new HashMap<>();
      identities.store().all(IdWindowCell.KIND).stream()
          .filter(cell -> registered.test(cell.name()))
          .sorted(CellMerge.ORDER)
          .forEach(cell -> latest.put(cell.name(), cell));
      IdWindowCell own = latest.remove(batch.current().node());
      long retention = identities.policy().retention();
      long others =
          latest.values().stream().mapToLong(one -> one.window().retention()).reduce(0, Math::max);
      longestRetention = Math.max(retention, others);
      if (mustDeclare(own, retention, others)) {
        new OwnWindow().declare(batch, identities.policy(), index.generation());
      }
    }
    return longestRetention;
  }

  /**
   * Whether this node must declare its window now. Normally an append does that, but a node that
   * appends nothing must also keep the others from deleting the lists too early.
   *
   * @param own this node's latest declaration; null if it has made none
   * @param retention how long this node remembers ids now
   * @param others the longest retention that another node has declared; 0 if none has
   */
  private static boolean mustDeclare(@Nullable IdWindowCell own, long retention, long others) {
    if (own != null) {
      // The setting has changed, and the others still go by the old one.
      return own.window().retention() != retention;
    }
    // If another node has declared at least as long a window, the lists stay long enough anyway.
    // If no node has declared one, this node stays silent too, so that a cluster which uses no
    // identities writes no declarations.
    return others > 0 && others < retention;
  }

  @Override
  public long share(UUID source, long from) {

    SourceNumbers page = identities.numbers(source, from, SourceCell.MAX_RANGES);
    // Each page of ranges has its own cell. A later page's name ends with the number at which it
    // begins. A page is written only if no cell of its name has all its numbers yet.
    String name = from == 1 ? source.toString() : source + "/" + from;
    if (!page.ranges().isEmpty()
        && batch.named(SourceCell.KIND, name).stream()
            .noneMatch(one -> one.numbers().covers(page))) {
      batch.write(stamp -> new SourceCell(stamp, name, page));
    }
    // A page that is not full is the last.
    return page.ranges().size() < SourceCell.MAX_RANGES
        ? 0
        : page.ranges().get(SourceCell.MAX_RANGES - 1).last() + 1;
  }
}
