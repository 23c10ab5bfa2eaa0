package io.parley.persistence.lookup;

import io.parley.merkle.Hash;
import io.parley.persistence.log.OriginKey;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import java.util.function.ToIntFunction;

/**
 * Turns changes of the log into one {@link Update} for each of the two indexes. It changes nothing
 * itself: {@link Indexes} applies it. Not thread-safe.
 */
final class IndexBatch {
  private final Update ofIdentities = new Update();
  private final Update ofKeys = new Update();
  private final ToIntFunction<String> streams;
  private long entries;
  private long removals;
  private boolean erases;
  private boolean hasUnknown;

  /**
   * Creates an empty batch.
   *
   * @param streams gives a stream's number
   */
  IndexBatch(ToIntFunction<String> streams) {
    this.streams = streams;
  }

  void remove(long from, long to) {
    ofIdentities.removed().add(from, to);
    ofKeys.removed().add(from, to);
    removals++;
  }

  /**
   * As {@link #remove}, but does not bring the next commit nearer. It is for a replay's
   * precautionary removals, or merely opening many logs would make a commit due.
   */
  void removeAny(long from, long to) {
    remove(from, to);
    removals--;
  }

  /** Adds an intact entry from a commit of the store. */
  void add(long position, Entry entry) {
    entries++;
    addIdentity(position, entry, entry.attributes());
    addKey(position, entry, entry.attributes());
  }

  /** Adds an entry from the database, whose identity or key may be hidden by damage. */
  void add(long position, ReplayedRow row) {
    entries++;
    if (row.knowsIdentity()) {
      addIdentity(position, row.entry(), row.attributes());
    } else {
      addUnknownTo(ofIdentities, position);
    }
    if (row.knowsKey()) {
      addKey(position, row.entry(), row.attributes());
    } else {
      addUnknownTo(ofKeys, position);
    }
  }

  /** Adds an entry of which nothing can be read. */
  void addUnknown(long position) {
    entries++;
    addUnknownTo(ofIdentities, position);
    addUnknownTo(ofKeys, position);
  }

  private void addUnknownTo(Update update, long position) {
    hasUnknown = true;
    update.added().add(Posting.unknown(position));
  }

  private void addIdentity(long position, Entry entry, EntryAttributes attributes) {
    Hash identity = entry.header().identity();
    if (identity != null) {
      ofIdentities
          .added()
          .add(Posting.ofIdentity(identity, position, entry, attributes.identity()));
    }
  }

  private void addKey(long position, Entry entry, EntryAttributes attributes) {
    String key = attributes.key();
    if (key != null) {
      ofKeys.added().add(Posting.ofKey(key, position, streams.applyAsInt(entry.stream())));
    }
  }

  /** Follows an entry that has lost its body or got it back, in a log that is indexed this far. */
  void changeBody(int originNo, Progress log, Entry entry) {
    erases |= ChangedEntries.hadErasedKey(entry);
    // An entry before the cut has no postings any more, and one beyond the progress none yet.
    if (ChangedEntries.dependsOnBody(entry)
        && entry.sequence() >= log.first()
        && entry.sequence() < log.size()) {
      long position = OriginKey.of(originNo, entry.sequence());
      if (entry.hasBody()) {
        // The body is back. Index the entry anew, without doubling its identity's posting.
        remove(position, position + 1);
        add(position, entry);
      } else {
        // Only the key goes with the body. The identity is in the header, and stays indexed.
        ofKeys.removed().add(position);
        removals++;
      }
    }
  }

  Update ofIdentities() {
    return ofIdentities;
  }

  Update ofKeys() {
    return ofKeys;
  }

  /** Whether a key was erased. */
  boolean erases() {
    return erases;
  }

  /** Whether damage hides an identity or a key. */
  boolean hasUnknown() {
    return hasUnknown;
  }

  /** The removals, and roughly the entries with an id or a key. */
  long entriesInMemory() {
    // The maximum counts an entry with both an id and a key once, as the limit does.
    return removals + Math.max(ofIdentities.added().size(), ofKeys.added().size());
  }

  /** The removals and the entries, including those without a posting. */
  long entriesToReplay() {
    return removals + entries;
  }
}
