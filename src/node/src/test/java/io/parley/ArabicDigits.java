package io.parley;

import java.util.Locale;

/** Runs code in a locale where {@code %d} does not print ASCII digits. */
public final class ArabicDigits {
  private ArabicDigits() {}

  public static void during(Runnable code) {
    Locale before = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
    try {
      code.run();
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, before);
    }
  }
}
