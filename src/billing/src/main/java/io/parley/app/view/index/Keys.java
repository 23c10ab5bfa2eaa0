package io.parley.app.view.index;

import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import io.parley.app.view.rows.Part;
import io.parley.crdt.Origin;
import io.parley.merkle.Hash;
import io.parley.replica.Stamp;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The Lucene terms of a view's documents. A <b>name</b> is the term that identifies one row. Each
 * kind of term begins with a letter of its own. Stored indexes may have unused terms with N.
 */
final class Keys {
  /**
   * Raise it when a release reads entries differently. Views then answer from their old rows until
   * a {@link Rereading} has replaced them.
   */
  static final int FORMAT = 9;

  /** The bytes of a hash that is trusted to be unique. A {@link #SHORT_HASH} may collide. */
  static final int LONG_HASH = 16;

  private static final int SHORT_HASH = 8;

  /** The term of rejected entries and conflicts. */
  static final Key LISTED = start('X').toKey();

  /** The term of the rows of corrections, and of those that they have voided. */
  static final Key REVISED = start('V').toKey();

  private Keys() {}

  private static Bytes.Writer start(char letter) {
    return new Bytes.Writer().natural(letter);
  }

  /** The name of a row. Those of one origin sort by version. */
  static Key row(Origin origin, long version) {
    return start('R').origin(origin).fixed(version).toKey();
  }

  static Key row(Stamp stamp) {
    return row(stamp.origin(), stamp.version());
  }

  static Key part(Part part) {
    return part.write(start('P')).toKey();
  }

  /**
   * The term of a view's key, and of an entry's own key, which erasures name by this hash. The term
   * is short, so a reader checks the row too.
   */
  static Key keyed(Hash ofKey) {
    return start('K').raw(ofKey.bytes(), SHORT_HASH).toKey();
  }

  static Key field(int index, String value) {
    return start('F').natural(index).text(value).toKey();
  }

  /** The term of rows that have a shortened text in this field. */
  static Key shortened(int index) {
    return start('S').natural(index).toKey();
  }

  static Key site(String name) {
    return start('L').text(name).toKey();
  }

  static Key hash(@Nullable String text) {
    return new Bytes.Writer().text(text).toHash(SHORT_HASH);
  }

  /** The first 64 bits of an identity, which are all that the index has of it. */
  static long bits(Key identity) {
    return ByteBuffer.wrap(identity.bytes()).getLong();
  }
}
