package io.parley.view.index;

import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Stamp;
import io.parley.view.rows.Bytes;
import io.parley.view.rows.Key;
import org.jspecify.annotations.Nullable;

/**
 * Where one build of a view has its rows. Each key begins with the build's number and a letter.
 *
 * <p>A <b>position</b> is an entry's event time, timestamp and origin with every bit inverted, so
 * that the newest entry comes first. A <b>posting</b> is an empty row whose key ends with a
 * position. Its hash is short, so a reader checks the entry's row too.
 *
 * @param build from 1. The {@link Directory} has 0
 */
record Keys(long build) {
  /**
   * Views that were built with another format are built again. Raise it when the encoding changes,
   * or what is read from an entry.
   */
  static final int FORMAT = 4;

  private static final int SHORT_HASH = 8;
  static final int LONG_HASH = 16;

  private Bytes.Writer start(char letter) {
    return new Bytes.Writer().natural(build).natural(letter);
  }

  /** The prefix of all others. */
  Key all() {
    return new Bytes.Writer().natural(build).toKey();
  }

  /** Has a hash of the erasures that are applied. */
  Key erasures() {
    return start('A').toKey();
  }

  /** Followed by an origin: the version up to which its log is read. */
  Key cursors() {
    return start('C').toKey();
  }

  Key cursor(Origin origin) {
    return start('C').origin(origin).toKey();
  }

  /** Followed by a part: the {@link Counts} of its rows. */
  Key counts() {
    return start('N').toKey();
  }

  Key counts(Part part) {
    return part.write(start('N')).toKey();
  }

  /** Followed by a version: the entry's position. */
  Key refs(Part part) {
    return part.write(start('R')).toKey();
  }

  Key ref(Part part, long version) {
    return part.write(start('R')).fixed(version).toKey();
  }

  /** Followed by a position: the {@link ViewRow}. */
  Key rows() {
    return start('T').toKey();
  }

  /** The postings of a view's key, and of an entry's own key, which erasures name by this hash. */
  Key keyed(Hash ofKey) {
    return start('K').raw(ofKey.bytes(), SHORT_HASH).toKey();
  }

  /** The postings of a field's value. */
  Key field(int index, String value) {
    return start('F').natural(index).toKey().plus(hash(value));
  }

  /** The postings of the entries that came from a site. */
  Key site(String name) {
    return start('L').toKey().plus(hash(name));
  }

  /** The postings of rejected entries and conflicts. */
  Key listed() {
    return start('X').toKey();
  }

  /** Followed by a period's start, a part and a site: the {@link PeriodRows.Span}. */
  Key spans() {
    return start('Q').toKey();
  }

  Key spans(long period) {
    return start('Q').fixed(period).toKey();
  }

  Key span(long period, Part part, @Nullable String site) {
    return part.write(start('Q').fixed(period)).text(site).toKey();
  }

  /** Has the {@link PeriodState}. */
  Key periodState() {
    return start('Y').toKey();
  }

  /** Has the cursor of a period's last statement that the rows follow. */
  Key settled(long period) {
    return start('Z').fixed(period).toKey();
  }

  /**
   * Followed by an origin and a version: the {@link Trace} of an entry that no statement had read.
   */
  Key traces(long period) {
    return start('O').fixed(period).toKey();
  }

  /** As {@link #traces}, for erased entries that a statement may have billed. */
  Key erasedTraces(long period) {
    return start('W').fixed(period).toKey();
  }

  static Key of(Stamp stamp) {
    return new Bytes.Writer().origin(stamp.origin()).fixed(stamp.version()).toKey();
  }

  /** Has the position of an entry, so that a period's entries can be read from a cursor on. */
  Key inPeriod(long period, Origin origin, long version) {
    return start('P').fixed(period).origin(origin).fixed(version).toKey();
  }

  /** Has the {@link Copies} of an identity. */
  Key identity(Key hash) {
    return start('I').toKey().plus(hash);
  }

  /** Followed by a window's start, the {@link #hash} of a key, and a hash of a {@link Cell}. */
  @SuppressWarnings("EnumOrdinal") // Another order needs a new FORMAT.
  Key cells(Grain grain) {
    return start('S').natural(grain.ordinal()).toKey();
  }

  Key cells(Grain grain, long start) {
    return cells(grain).plus(new Bytes.Writer().fixed(start).toKey());
  }

  static Key hash(@Nullable String text) {
    return new Bytes.Writer().text(text).toHash(SHORT_HASH);
  }

  static Key position(long time, Stamp stamp) {
    return inverted(new Bytes.Writer().fixed(time).fixed(stamp.timestamp()).origin(stamp.origin()));
  }

  /** Sorts after the positions from this time on, and before all earlier ones. */
  static Key before(long time) {
    return inverted(new Bytes.Writer().fixed(time - 1));
  }

  private static Key inverted(Bytes.Writer out) {
    byte[] bytes = out.toBytes();
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) ~bytes[i];
    }
    return new Key(bytes);
  }
}
