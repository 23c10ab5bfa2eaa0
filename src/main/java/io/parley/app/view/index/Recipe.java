package io.parley.app.view.index;

import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;

/**
 * What a build makes its rows with. Each commit names it, so that another definition or release can
 * continue from there.
 *
 * @param format see {@link Keys#FORMAT}
 * @param defined the time of the definition
 * @param zoneRules a hash of those of the view's zone
 */
record Recipe(int format, String definition, long defined, int zoneRules) {
  private static final int FORMAT_OF_1_0 = 9;

  /** See {@link Indexer.Source#rewrites} and {@link RemovalSet.Erasures#narrowed}. */
  Key fingerprint(long rewrites, long narrowed) {
    return new Bytes.Writer()
        .natural(format)
        .text(definition)
        .fixed(defined)
        .fixed(zoneRules)
        .natural(rewrites)
        .fixed(narrowed)
        .toHash(Keys.LONG_HASH);
  }

  /** A commit of 1.0.0 names no recipe, and is only usable if its fingerprint confirms this one. */
  Recipe assumed() {
    return new Recipe(FORMAT_OF_1_0, definition, defined, zoneRules);
  }

  Bytes.Writer write() {
    return new Bytes.Writer().natural(format).text(definition).fixed(defined).fixed(zoneRules);
  }

  static Recipe read(Bytes.Reader in) {
    return new Recipe(in.count(), in.name(), in.fixed(), (int) in.fixed());
  }
}
