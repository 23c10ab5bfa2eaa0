package io.parley.app.load;

import io.parley.app.load.read.HashTable;
import io.parley.app.load.read.Line;

/**
 * An id that several rows share, with the number from 1 that {@code --row-ids} has given one of
 * them. The first row keeps the plain id, and the others get {@code ID#2} and so on.
 */
record NumberedId(String shared, long number) {
  static NumberedId of(Line line) {
    return of(String.valueOf(line.id()));
  }

  static NumberedId of(String id) {
    String shared = id.replaceFirst("#[0-9]{1,18}\\z", "");
    return new NumberedId(
        shared, shared.equals(id) ? 1 : Long.parseLong(id.substring(shared.length() + 1)));
  }

  /** Returns a hash of the shared id, which is the same for all rows that share it. */
  long hash() {
    return HashTable.hash(shared);
  }

  NumberedId with(long other) {
    return new NumberedId(shared, other);
  }

  String text() {
    // A shared id that itself ends like "#2" gets a "#1", or its end would be read as the number.
    return number == 1 && !shared.matches("(?s).*#[0-9]+") ? shared : shared + "#" + number;
  }

  /**
   * Returns the line with this id. {@link Line#hashed} stays as it is, so that the file still
   * matches its bookmark.
   */
  Line on(Line line) {
    return new Line(
        line.place(),
        line.text(),
        text(),
        line.key(),
        line.payload(),
        line.value(),
        line.hashed(),
        line.open(),
        line.warning());
  }

  /** A row that only asks whether the stream has this id. */
  Row question() {
    return Row.question(on(new Line("", "", null, null, "\"json\":{}", null, "", false, null)));
  }
}
