package io.parley.replica.internal.feed;

import io.parley.crdt.Origin;
import io.parley.crdt.VersionVector;
import io.parley.merkle.Hash;
import io.parley.replica.CopiesCell;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.EntryFilter;
import io.parley.replica.Feed;
import io.parley.replica.LogIndex;
import io.parley.replica.LostWrites;
import io.parley.replica.NewEntry;
import io.parley.replica.OriginState;
import io.parley.replica.ReplicaState;
import io.parley.replica.Store;
import io.parley.replica.internal.dedup.CopyRule;
import io.parley.replica.internal.dedup.IdentityCache;
import io.parley.replica.internal.dedup.OtherProducers;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.stream.Corrections;
import io.parley.replica.internal.stream.FeedOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which entries of a {@link Feed} page to skip, because the consumer already has a copy
 * with the same identity (I15).
 *
 * <p>Copies arise when a producer retries at a node that has not seen its first attempt. An entry
 * is skipped if the consumer's cursor, or this page, has passed a copy with equal content. The
 * order of the log cannot decide that: while the network was split, the consumer may have read the
 * copy that sorts last.
 */
public final class FeedDuplicates {
  public enum Verdict {
    NEW,
    /** New, and another entry has its identity with other content. */
    CONFLICT,
    DUPLICATE,
    /** The cursor may cover a copy that has not arrived here. */
    UNKNOWN
  }

  /** Entries of this type have a fingerprint, so equal ones can differ in length. */
  private static final String EVENT = "application/cloudevents+json";

  private final LogIndex index;
  private final CopyRule rule;
  private final ReplicaState state;
  private final EntryFilter filter;
  private final LostWrites lost;
  private final IdentityCache identities = new IdentityCache();

  /** Caches the content of {@link CopiesCell}s by name, until the next {@link #expect}. */
  private final Map<String, List<CopiesCell.Copy>> archived = new HashMap<>();

  /**
   * The cursors whose writes are all here. They are compared by reference, because hashing a vector
   * reads every origin.
   */
  private final Set<VersionVector> caughtUp = Collections.newSetFromMap(new IdentityHashMap<>());

  public FeedDuplicates(LogIndex index, ReplicaState state, EntryFilter filter, LostWrites lost) {
    this.index = index;
    this.rule = new CopyRule(index);
    this.state = state;
    this.filter = filter;
    this.lost = lost;
  }

  /**
   * Announces an entry that may be checked, so that one query finds the copies of all.
   *
   * <p>It also empties {@link #archived}. When a log is cut, its identities leave the index, and
   * the {@link CopiesCell}s take over. Those cells must therefore be read after the query of the
   * index ({@link LogIndex#archivedCopies}). If cells from before the coming query were kept, a
   * copy that was archived and cut in between could be in neither result.
   */
  void expect(Entry entry) {
    Hash identity = entry.header().identity();
    if (identity != null) {
      identities.expect(identity);
      archived.clear();
    }
  }

  /**
   * Decides whether the consumer gets an entry. Other entries with its identity count only if the
   * filter selects them, they are within the window for ids, and they are of the same producer.
   *
   * @param after the cursor of the entry's partition, which all its equal copies share
   * @param passed how far this page has moved the cursor
   */
  public Verdict check(Entry entry, VersionVector after, Map<Origin, Long> passed) {
    Hash identity = entry.header().identity();
    // All corrections of one event have the same identity. None is skipped as a repeat of an
    // earlier one, because the consumer needs the latest.
    if (identity == null
        || Corrections.isCorrection(entry.mediaType(), entry.attributes().writer())) {
      return Verdict.NEW;
    }
    // The cursor may come from another node, where the consumer has read a copy that is not here
    // yet. Or the copy may be among cut entries whose list of identities has not arrived.
    if (!caughtUp.contains(after) && !(hasAllOf(after) && knowsCuts())) {
      return Verdict.UNKNOWN;
    }
    caughtUp.add(after);
    // The consumer's options travel in the same object as its lost writes.
    if (lost instanceof FeedOptions options && options.everyCopy()) {
      return Verdict.NEW;
    }
    Verdict verdict = Verdict.NEW;
    boolean repeated = false;
    for (Entry copy : others(entry, identity)) {
      if (!isSelected(copy)
          || !rule.areCopies(entry, copy)
          || OtherProducers.areApart(entry, copy)) {
        continue;
      }
      if (!sameContent(entry, copy) || isStoredDespite(entry, copy)) {
        verdict = Verdict.CONFLICT;
      } else if (precedes(copy, entry, after, passed)) {
        repeated = true;
      }
    }
    // Of several entries with one identity and different contents, the first in the log's order
    // counts. A repeat can arrive late and still sort first, and so change which content counts. A
    // consumer of changes (FeedOptions.changes) therefore gets even the repeats in a conflict.
    boolean decides =
        verdict == Verdict.CONFLICT && lost instanceof FeedOptions options && options.changes();
    return repeated && !decides ? Verdict.DUPLICATE : verdict;
  }

  /**
   * The entries that repeat this one or that it repeats, whatever their content and stream.
   *
   * @param before entries with a lower timestamp count even if they are outside the window for ids
   */
  public List<Entry> repeats(Entry entry, long before) {
    Hash identity = entry.header().identity();
    return identity == null
        ? List.of()
        : others(entry, identity).stream()
            .filter(other -> other.timestamp() < before || rule.areCopies(entry, other))
            .toList();
  }

  /** The other entries with the identity: stored, archived or cut. */
  private List<Entry> others(Entry entry, Hash identity) {
    boolean number = CopyRule.isNumber(entry.attributes());
    Set<LogIndex.Location> all =
        new LinkedHashSet<>(
            identities.locate(
                index, identity, other -> number || rule.areCopies(CopyRule.sent(entry), other)));
    Map<LogIndex.Location, Entry> cut = byLocation(identities.cut(index, identity));
    all.addAll(cut.keySet());
    for (CopiesCell.Copy copy :
        archived.computeIfAbsent(
            CopiesCell.nameOf(entry.origin(), entry.sequence()), index::archivedCopies)) {
      if (copy.sequence() == entry.sequence()) {
        all.add(copy.other());
      }
    }
    all.remove(locationOf(entry));
    List<Entry> others = new ArrayList<>();
    for (LogIndex.Location at : all) {
      OriginState log = state.of(at.origin());
      // The index shows a commit before the state does, and such entries are left out. An entry
      // that is no longer stored is taken from the lists of cut entries. Those are read again if
      // need be, because it may have been cut since they were looked up.
      if (at.version() <= log.version() && at.sequence() < log.log().size()) {
        index
            .find(at)
            .filter(found -> identity.equals(found.header().identity()))
            .or(() -> Optional.ofNullable(cut.get(at)))
            .or(() -> Optional.ofNullable(byLocation(identities.cutSince(index, identity)).get(at)))
            .ifPresent(others::add);
      }
    }
    return others;
  }

  private static Map<LogIndex.Location, Entry> byLocation(List<Entry> entries) {
    Map<LogIndex.Location, Entry> all = new LinkedHashMap<>();
    entries.forEach(entry -> all.put(locationOf(entry), entry));
    return all;
  }

  public static LogIndex.Location locationOf(Entry entry) {
    return new LogIndex.Location(entry.origin(), entry.sequence(), entry.version());
  }

  /**
   * Whether the filter selects a copy. Without a body its key is gone, but the consumer may have
   * read it before that. So the key's partition is compared instead.
   */
  private boolean isSelected(Entry copy) {
    String key = filter.key();
    if (key == null || copy.hasBody()) {
      return filter.matches(copy);
    }
    return copy.header().partition() == new EntryAttributes(key, null, null).partition()
        && filter.withKey(null).matches(copy);
  }

  /**
   * Whether an entry from a site is another event than the copy, although the copy's header fits
   * it.
   *
   * <p>For example, a site uses an id again for a new event of the same size, after the first event
   * has lost its body at headquarters. Only the header is left to compare, so {@link #sameContent}
   * takes the two for equal. But a site link stores no repeat that its node can recognise. If one
   * origin has stored both entries, the link has thus found them to differ.
   */
  private static boolean isStoredDespite(Entry entry, Entry copy) {
    return entry.attributes().from() != null
        && entry.origin().equals(copy.origin())
        && !copy.hasBody()
        && !copy.isArchived();
  }

  /** Whether the consumer has passed the copy by the time that it reaches the entry. */
  private static boolean precedes(
      Entry copy, Entry entry, VersionVector after, Map<Origin, Long> passed) {
    Origin origin = copy.origin();
    return origin.equals(entry.origin())
        ? copy.version() < entry.version()
        : copy.version() <= Math.max(passed.getOrDefault(origin, 0L), after.get(origin));
  }

  /** Whether this node has every write that the cursor covers, except those that are lost. */
  private boolean hasAllOf(VersionVector after) {
    boolean all = true;
    // The loop does not stop at the first missing origin. Asking starts a search among the peers,
    // which can take some gossip rounds, so all searches should start together.
    for (Map.Entry<Origin, Long> missing : after.above(state.version()).entrySet()) {
      all &= lost.isLost(missing.getKey(), state.version(missing.getKey()), missing.getValue());
    }
    return all;
  }

  /** Whether this node has the lists of all identities that it has cut. */
  private boolean knowsCuts() {
    IdentityIndex<Store> records = state.cuts().size() == 0 ? null : index.identities();
    return records == null || records.policy().isSettled(state.cuts());
  }

  /** Compares the bodies if both are here, and otherwise only what the headers tell. */
  private static boolean sameContent(Entry entry, Entry copy) {
    if (entry.hasBody()) {
      return NewEntry.copyOf(entry, false).hasContentOf(copy);
    }
    if (copy.hasBody()) {
      return sameContent(copy, entry);
    }
    return entry.stream().equals(copy.stream())
        && entry.header().partition() == copy.header().partition()
        && entry.mediaType().equals(copy.mediaType())
        && (entry.mediaType().equals(EVENT) || entry.header().size() == copy.header().size());
  }
}
