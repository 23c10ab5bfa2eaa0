package io.parley.app.load.table;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The names of months in the JDK's locale data, whatever their case and length. */
final class MonthNames {
  private static final Map<String, Set<Month>> ENGLISH = of("en");

  /** Is loaded on demand, since locale data is slow to read. */
  private static final class Foreign {
    static final Map<String, Set<Month>> NAMES =
        of(
            "be bg ca cs da de de-AT el es et fi fr fr-CA hr hu id it lt lv nb nl pl pt ro ru sk sl sr sv tr uk");
  }

  private MonthNames() {}

  /**
   * Returns the months that a name may mean. An English name has only its English meaning. Others
   * have several where languages disagree: listopad is November in Polish, but October in Croatian.
   */
  static Set<Month> meanings(String name) {
    Set<Month> english = ENGLISH.get(key(name));
    return english != null ? english : Foreign.NAMES.getOrDefault(key(name), Set.of());
  }

  private static String key(String name) {
    return ColumnNames.folded(name).replace(".", "");
  }

  private static Map<String, Set<Month>> of(String languages) {
    Map<String, Set<Month>> names = new HashMap<>();
    for (String language : languages.split(" ", -1)) {
      for (TextStyle style : EnumSet.range(TextStyle.FULL, TextStyle.SHORT_STANDALONE)) {
        for (Month month : Month.values()) {
          String name = month.getDisplayName(style, Locale.forLanguageTag(language));
          names.computeIfAbsent(key(name), none -> EnumSet.noneOf(Month.class)).add(month);
        }
      }
    }
    return names;
  }
}
