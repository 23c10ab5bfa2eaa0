package io.parley.persistence.lookup;

import io.parley.merkle.Hash;
import io.parley.persistence.log.EntryRow;
import io.parley.persistence.log.LogTree;
import io.parley.replica.DamagedException;
import io.parley.replica.Entry;
import io.parley.replica.EntryAttributes;
import io.parley.replica.Identity;

/**
 * An entry's row as {@link LogReplay} has read it, and whether its identity and key can be trusted.
 * Both the header and the body carry information about them. If the two agree, the entry can be
 * indexed even though its row is damaged elsewhere.
 *
 * @param entry without its body
 */
record ReplayedRow(
    Entry entry, EntryAttributes attributes, boolean knowsIdentity, boolean knowsKey) {

  /**
   * Judges a row by comparing its header and body, and by the Merkle tree if that is not enough.
   *
   * @param entry the row's entry, without its body
   * @param lastVersion the last version of the entry's origin
   */
  static ReplayedRow of(EntryRow row, Entry entry, LogTree tree, long lastVersion) {
    EntryAttributes attributes = row.attributes();
    Identity identity = attributes.identity();
    Hash hash = entry.header().identity();
    // The body's identity must hash to the header's. Its posting also holds the entry's version,
    // which is certainly damaged if the origin has not reached it.
    boolean agrees =
        identity == null
            ? hash == null
            : identity.hash(entry.stream()).equals(hash) && entry.version() <= lastVersion;
    // A key's posting names the stream, so the stream must be trusted too. The hash of an id covers
    // the stream, so agreement confirms it. The hash of a source and number does not.
    boolean knowsStream = agrees && identity != null && identity.id() != null;
    // The header's partition is derived from the key, so it serves as a checksum of the key.
    boolean keyAgrees = !row.hasBody() || attributes.partition() == entry.header().partition();
    return new ReplayedRow(
        entry,
        attributes,
        agrees || isProved(row, tree),
        keyAgrees && (attributes.key() == null || knowsStream || isProved(row, tree)));
  }

  private static boolean isProved(EntryRow row, LogTree tree) {
    try {
      tree.check(row);
      return true;
    } catch (DamagedException e) {
      return false;
    }
  }
}
