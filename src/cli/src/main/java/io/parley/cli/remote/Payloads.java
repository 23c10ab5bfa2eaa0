package io.parley.cli.remote;

import java.util.Optional;

/** Shows what an entry or a register holds, on one line. */
public final class Payloads {
  private static final int SHORT_CHARS = 100;

  private Payloads() {}

  /** Empty for an entry without a body. */
  public static Optional<String> text(Fields entry) {
    if (entry.json().has("json")) {
      return Optional.of(entry.json().get("json").toString());
    }
    if (entry.has("base64")) {
      return Optional.of("base64:" + entry.text("base64"));
    }
    return entry.has("text") ? Optional.of(entry.text("text")) : Optional.empty();
  }

  /** The new payload in a correction's own entry. Empty for a void. */
  public static Optional<String> replacement(Fields correction) {
    return text(correction.object("json"));
  }

  /** Puts who has corrected an entry, and why, before its payload. */
  public static String withCorrection(Fields entry, String payload) {
    Fields correction = entry.object("correction");
    if (!correction.has("reason")) {
      return entry.has("correction") ? "(correction) " + payload : payload;
    }
    String by = correction.text("by");
    return "(%s %s%s: %s) %s"
        .formatted(
            correction.flag("void") ? "voids" : "replaces",
            EntryName.textOf(correction.object("corrects")),
            by.isEmpty() ? "" : ", by " + by,
            correction.text("reason"),
            payload)
        .stripTrailing();
  }

  public static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= SHORT_CHARS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, SHORT_CHARS)) + "...";
  }

  /**
   * Puts the site that sent the entry before its payload. A column would not do, because rows are
   * printed before it is known whether any has a site.
   */
  public static String withSite(Fields entry, String payload) {
    String site = entry.has("site") ? entry.text("site") : entry.object("from").text("site");
    return site.isEmpty() ? payload : "(from %s) %s".formatted(site, payload);
  }
}
