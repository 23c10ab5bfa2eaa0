package io.parley.cli.statement;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A reason why a proof is not full, which an auditor may accept. Scripts use the labels, so they
 * never change.
 */
@NullMarked
public enum Cause {
  FILTERED,
  REJECTED,
  CONFLICT,
  OTHER_STREAM,
  OTHER_PERIOD,
  BEFORE_SINCE,

  /** An entry is absent, and nothing shows which period it belongs to. */
  UNDATED,

  /**
   * An entry was erased after a statement had billed it, or in a stream that the view does not
   * read.
   */
  ERASED,

  /** An entry has expired after a statement had billed it, or in such a stream. */
  EXPIRED,

  /** A site has erased an entry that no statement bills. */
  ERASED_BY_SITE,

  /** Headquarters has erased an entry that no statement bills. */
  ERASED_BY_HQ,

  /** An entry that no statement bills has expired or was lost. */
  LOST,
  CORRECTED_BY_HQ,
  OWN_ENTRIES,
  OTHER_SITE,
  RESTORED,
  FORCED;

  /** As in {@code --accept}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<Cause> labelled(String label) {
    return Stream.of(values()).filter(one -> one.label().equals(label)).findFirst();
  }
}
