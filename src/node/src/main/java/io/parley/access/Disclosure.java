package io.parley.access;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How much a customer link shows of the entries in its scope. */
public enum Disclosure {
  /** Totals and statements. They can be split by the link's fields. */
  TOTALS,

  /** Also single entries, with the link's fields and values. */
  FIELDS,

  /** Also payloads, and the signed definition with its formulas. */
  EVERYTHING;

  /** Its name in the API and in a token. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<Disclosure> of(String label) {
    return Stream.of(values()).filter(one -> one.label().equals(label)).findFirst();
  }
}
