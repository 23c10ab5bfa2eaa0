package io.parley.replica;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.internal.IdWindow;
import io.parley.replica.internal.dedup.CopyRule;
import io.parley.replica.internal.dedup.CutIdentitiesCell;
import io.parley.replica.internal.dedup.IdentityCache;
import io.parley.replica.internal.dedup.OtherProducers;
import io.parley.replica.internal.feed.FeedDuplicates;
import io.parley.replica.internal.identity.ArchivedContents;
import io.parley.replica.internal.identity.CopyPairs;
import io.parley.replica.internal.identity.CutEntries;
import io.parley.replica.internal.identity.IdentityIndex;
import io.parley.replica.internal.identity.IdentityRecords;
import io.parley.replica.internal.scan.CellMerge;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes appends idempotent: it appends an entry unless an earlier one has the same {@link
 * Identity}. Only the writer may use it, except where a method says otherwise.
 *
 * <p>It looks among the entries of the same batch, the stored ones, and the lists that remain of
 * cut ones ({@link CutIdentitiesCell}). An earlier entry with the same content makes the append a
 * duplicate, and one with other content makes it a conflict. Nodes that are cut off from each other
 * can each accept the same event. Such entries are called <b>copies</b> here ({@link CopyRule}),
 * and {@link Feed} delivers only one of them.
 *
 * <p>A write calls {@link #expect} with all its identities, and then {@link #append} for each
 * entry. {@link #find(WriteBatch, NewEntry)} gives the same verdict without appending. If the
 * earlier entry may be in the archive, {@link #findArchived} and {@link #compareWith} come first.
 * The remaining public methods let the archive, erasures, corrections, the cleaner and views look
 * identities up.
 */
public final class Deduplicator {
  /** What became of an append. */
  public enum Status {
    /** It was appended. */
    NEW,
    /** An entry has its identity and its content. */
    DUPLICATE,
    /** Only entries with other content have its identity. */
    CONFLICT
  }

  /**
   * The result of an append.
   *
   * @param entry the new entry, or the first in log order that it repeats or conflicts with. Of a
   *     cut one, only the stamp and the fields that {@link NewEntry#hasContentOf} reads are real
   */
  public record Result(Status status, Entry entry) {}

  /**
   * The stamp of a placeholder, for a source's number that is known to be used although its entry
   * is gone.
   */
  private static final Stamp UNKNOWN = new Stamp(new Origin("unknown", 0), 1, 0);

  private final LogIndex index;
  private final OwnWindow window = new OwnWindow();

  /** The index must be that of the store to which the batches are committed. */
  public Deduplicator(LogIndex index) {
    this.index = index;
  }

  /** Announces identities that may be appended. The batch's next lookup finds them all at once. */
  public static void expect(WriteBatch batch, Collection<Hash> identities) {
    identities.forEach(batch.identities()::expect);
  }

  /** As {@link WriteBatch#append(NewEntry)}, but stages nothing if the identity is known. */
  public Result append(WriteBatch batch, NewEntry next) {
    Hash identity = next.identity();
    if (identity == null) {
      return new Result(Status.NEW, batch.append(next));
    }
    return judge(batch, next, identity)
        .orElseGet(() -> new Result(Status.NEW, appendNew(batch, next, identity)));
  }

  /**
   * Appends an entry with an identity. This node's window is declared first, because a declaration
   * applies only to the entries that follow it in the log ({@link OwnWindow}).
   */
  private Entry appendNew(WriteBatch batch, NewEntry next, Hash identity) {
    IdentityIndex<Store> identities = index.identities();
    if (identities != null && identities.policy().isSet()) {
      window.declare(batch, identities.policy(), index.generation());
    }
    return batch.local().append(batch.writeSet(), next, identity);
  }

  /** The duplicate or conflict that an append would be; empty if it would be new. */
  public Optional<Result> find(WriteBatch batch, NewEntry next) {
    Hash identity = next.identity();
    return identity == null ? Optional.empty() : judge(batch, next, identity);
  }

  /**
   * Judges an append first by the known entries with its identity, except those of {@link
   * OtherProducers}. If there are none, a source's number may still be on record as used, although
   * its entry is gone. The append is then a duplicate, because no content is left to compare.
   */
  private Optional<Result> judge(WriteBatch batch, NewEntry next, Hash identity) {
    List<Entry> copies = known(batch, identity, CopyRule.isNumber(next.attributes()));
    boolean sawOtherProducer = copies.removeIf(copy -> OtherProducers.wrote(copy, next, index));
    for (Entry copy : copies) {
      if (next.hasContentOf(copy) && !differsInArchive(batch, next, copy)) {
        return Optional.of(new Result(Status.DUPLICATE, copy));
      }
    }
    if (!copies.isEmpty()) {
      return Optional.of(new Result(Status.CONFLICT, copies.get(0)));
    }
    if (!repeatsGoneEntry(batch, next, sawOtherProducer)) {
      return Optional.empty();
    }
    // A result needs an entry, but the original is gone. So the append's own header stands in for
    // it, with a dummy stamp, sequence and salt.
    Entry unknown = next.at(UNKNOWN, 0, new byte[Entry.SALT_BYTES]);
    return Optional.of(new Result(Status.DUPLICATE, new Entry(UNKNOWN, unknown.header(), null)));
  }

  /**
   * Whether an append of whose producer no entry is known still repeats a source's number. For
   * example, Ann appends number 7 of the source {@code till}, retention cuts that entry, and she
   * sends it again. Only the index's record of used numbers then shows the repeat.
   *
   * <p>But the record may stem from Bob, who uses the same source in his own stream ({@link
   * OtherProducers}). Usually the index knows who has used the number. If it does not, as for
   * numbers that an older release has indexed, the append counts as a repeat, unless an entry of
   * Bob with that number was found.
   *
   * @param sawOtherProducer whether an entry of another producer with this identity was found
   */
  private boolean repeatsGoneEntry(WriteBatch batch, NewEntry next, boolean sawOtherProducer) {
    if (!isUsedNumber(batch, next) || OtherProducers.holdNumberAlone(next, index)) {
      return false;
    }
    return !sawOtherProducer || OtherProducers.isOwn(next, index);
  }

  /**
   * The staged, stored and cut entries that an append repeats, in log order.
   *
   * @param number whether the identity is a source's number, which is remembered for ever; for an
   *     id, only entries within this node's window count (see {@link CopyRule})
   */
  private List<Entry> known(WriteBatch batch, Hash identity, boolean number) {
    IdentityIndex<Store> identities = index.identities();
    Predicate<Stamp> repeats =
        earlier ->
            identities == null || number || OwnWindow.repeats(batch, identities.policy(), earlier);
    List<Entry> known = new ArrayList<>(batch.writeSet().staged(identity));
    batch.identities().locate(index, identity, repeats).forEach(at -> known.add(index.entry(at)));
    // A block's list is written before the block is cut, so a listed entry may also be stored.
    if (batch.writeSet().hasCuts()) {
      for (Entry cut : batch.identities().cut(index, identity)) {
        if (known.stream().noneMatch(one -> one.stamp().equals(cut.stamp()))) {
          known.add(cut);
        }
      }
    }
    // The lookups may have returned entries from outside the window.
    known.removeIf(entry -> !repeats.test(entry.stamp()));
    known.sort(CellMerge.ORDER);
    return known;
  }

  /**
   * Whether the copy's body was read from the archive for this batch, and has other content.
   * Without that body, only the header can be compared.
   */
  private static boolean differsInArchive(WriteBatch batch, NewEntry next, Entry copy) {
    Hash archived = batch.identities().contents().get(placeOf(copy));
    EntryAttributes its = next.attributes();
    return archived != null
        && !archived.equals(ArchivedContents.hash(its.key(), its.fingerprint(), next.payload()));
  }

  private static IdentityIndex.Place placeOf(Entry entry) {
    return new IdentityIndex.Place(
        entry.origin(), entry.sequence(), entry.version(), entry.timestamp());
  }

  /**
   * For Parley's server: adds to {@code bodies} the places of the archived entries that appends
   * with these identities would repeat. Once their bodies are read from the archive, {@link
   * #compareWith} lets the appends tell a duplicate from a conflict by content, and not only by the
   * header.
   */
  public void findArchived(WriteBatch batch, List<Hash> identities, ArchivedContents bodies) {
    Store store = Objects.requireNonNull(index.identities()).store();
    for (Hash identity : identities) {
      try {
        // A hash does not tell an id from a source's number. So it is first taken for an id, and if
        // nothing is within the window, for a number, which has no time limit.
        List<Entry> recent = known(batch, identity, false);
        for (Entry entry : recent.isEmpty() ? known(batch, identity, true) : recent) {
          // An entry from the list of a cut block has neither a body nor an absence.
          boolean cut = !entry.hasBody() && entry.absence() == null;
          if (entry.isArchived()
              || (cut
                  && store
                      .start(entry.origin())
                      .filter(start -> start.mayHaveArchived(entry.header()))
                      .isPresent())) {
            bodies.wanted().add(placeOf(entry));
          }
        }
      } catch (DamagedException e) {
        // The append with this identity will meet the damage again, and only that append fails.
      }
    }
  }

  /** For Parley's server: lets this batch's appends compare themselves with archived bodies. */
  public static void compareWith(WriteBatch batch, ArchivedContents bodies) {
    batch.identities().contents().putAll(bodies.contents());
  }

  /**
   * Whether the append has a source's number that the index has on record as used. While no log is
   * cut, every used number still has its entry, which {@link #known} finds, so the query is saved.
   */
  private boolean isUsedNumber(WriteBatch batch, NewEntry next) {
    if (!CopyRule.isNumber(next.attributes()) || !batch.writeSet().hasCuts()) {
      return false;
    }
    Identity number = Objects.requireNonNull(next.attributes().identity());
    IdentityIndex<Store> identities = index.identities();
    return identities != null
        && batch
            .identities()
            .isUsed(identities, Objects.requireNonNull(number.source()), number.sequence());
  }

  /**
   * For Parley's archive: the stored and cut entries that may be copies of each of these entries.
   *
   * @param pair takes an entry and one such other
   */
  public void copies(List<Entry> entries, CopyPairs<LogIndex.Location> pair) {
    IdentityCache known = new IdentityCache();
    CopyRule rule = new CopyRule(index);
    entries.stream()
        .flatMap(one -> Stream.ofNullable(one.header().identity()))
        .forEach(known::expect);
    for (Entry entry : entries) {
      Hash identity = entry.header().identity();
      if (identity != null) {
        Set<LogIndex.Location> all =
            new LinkedHashSet<>(
                known.locate(index, identity, other -> rule.areCopies(entry.stamp(), other)));
        known.cut(index, identity).forEach(cut -> all.add(FeedDuplicates.locationOf(cut)));
        all.remove(FeedDuplicates.locationOf(entry));
        all.forEach(other -> pair.accept(FeedDuplicates.locationOf(entry), other));
      }
    }
  }

  /**
   * For Parley's erasures: the entries that an entry repeats or conflicts with, and the reverse.
   * Any thread may call it.
   *
   * @param before entries with a lower timestamp count however far they are from this one
   * @param pair takes the entry and one such other, which has its body if the index can read that
   */
  public void repeats(ReplicaState state, Entry entry, long before, CopyPairs<Entry> pair) {
    new FeedDuplicates(index, state, EntryFilter.ALL, LostWrites.NONE)
        .repeats(entry, before)
        .forEach(other -> pair.accept(entry, other));
  }

  /** For Parley's corrections: the listed cut entries with these identities. Any thread may ask. */
  public void findCut(Set<Hash> identities, CutEntries<Entry> found) {
    IdentityCache known = new IdentityCache();
    known.expectCut(identities);
    identities.forEach(identity -> known.cut(index, identity).forEach(found::accept));
  }

  /**
   * For Parley's cleaner.
   *
   * @param registered whether a node belongs to the cluster
   */
  public IdentityRecords<EntrySummary> records(WriteBatch batch, Predicate<String> registered) {
    return new IdentityRecorder(index, batch, registered);
  }

  /**
   * For Parley's views: the windows of some stored entries. Any thread may use it, for one page.
   */
  public Function<Entry, IdWindow> windows() {
    return new CopyRule(index)::windowOf;
  }
}
