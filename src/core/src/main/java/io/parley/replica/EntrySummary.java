package io.parley.replica;

import org.jspecify.annotations.Nullable;

/**
 * A stored entry, read without its body.
 *
 * @param absence null if the store has the body
 * @param weight the {@link Entry#weight} of what is stored
 */
public record EntrySummary(Stamp stamp, EntryHeader header, @Nullable Absence absence, int weight) {

  /** Describes an entry that has a body or an absence. */
  public static EntrySummary of(Entry entry) {
    return new EntrySummary(entry.stamp(), entry.header(), entry.absence(), entry.weight());
  }

  /** Describes an entry whose body has an {@link EntryBody#prefix} of this length. */
  public static EntrySummary withBody(Stamp stamp, EntryHeader header, int prefixBytes) {
    return new EntrySummary(
        stamp,
        header,
        null,
        Entry.weight(header, header.size(), Math.max(0, prefixBytes - Entry.SALT_BYTES)));
  }

  /** Whether the store has the body. */
  public boolean hasBody() {
    return absence == null;
  }

  /** The entry's version. */
  public long version() {
    return stamp.version();
  }

  /** The entry, never with a body. */
  public Entry entry() {
    Entry bare = new Entry(stamp, header, null);
    return absence == null ? bare : bare.without(absence);
  }
}
