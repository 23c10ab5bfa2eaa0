package io.parley.app.view.index;

import io.parley.app.view.rows.Bytes;
import io.parley.app.view.rows.Key;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Everything besides the entries that decides the content of a view's rows. Each commit stores it,
 * so that another definition or release can tell which rows to read again; see {@link Rereading}.
 *
 * @param format see {@link Keys#FORMAT}
 * @param defined the time of the definition
 * @param zoneRules the {@link #hashOf} the view's zones
 * @param analysis its {@link io.parley.app.view.words.Analysis#VERSION}; 0 for a view without texts
 */
record Recipe(int format, String definition, long defined, int zoneRules, int analysis) {
  /**
   * A hash that a commit must have to be usable. For the parameters, see {@link
   * IndexSource#rewrites} and {@link RemovalSet.Erasures#narrowed}.
   */
  Key fingerprint(long rewrites, long narrowed) {
    Bytes.Writer out =
        new Bytes.Writer()
            .natural(format)
            .text(definition)
            .fixed(defined)
            .fixed(zoneRules)
            .natural(rewrites)
            .fixed(narrowed);
    // Stored fingerprints leave a 0 out.
    return (analysis == 0 ? out : out.natural(analysis)).toHash(Keys.LONG_HASH);
  }

  /**
   * Hashes the rules of some zones. Their own hash code would not do, because it is the same for
   * all zones without daylight saving time.
   */
  static int hashOf(List<ZoneId> zones) {
    return zones.stream()
        .map(ZoneId::getRules)
        .map(
            one ->
                List.of(
                        one.getOffset(Instant.EPOCH),
                        one.getTransitions(),
                        one.getTransitionRules())
                    .toString())
        .collect(Collectors.joining())
        .hashCode();
  }

  Bytes.Writer write() {
    return new Bytes.Writer()
        .natural(format)
        .text(definition)
        .fixed(defined)
        .fixed(zoneRules)
        .natural(analysis);
  }

  static Recipe read(Bytes.Reader in) {
    return new Recipe(in.count(), in.name(), in.fixed(), (int) in.fixed(), in.count());
  }
}
