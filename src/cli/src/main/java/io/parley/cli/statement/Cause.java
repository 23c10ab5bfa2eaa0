package io.parley.cli.statement;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A reason why the proof of a statement is not full, which an auditor may excuse with {@code
 * --accept}. Scripts use the labels, so they never change.
 */
@NullMarked
public enum Cause {
  /** The view's conditions skip an entry. */
  FILTERED,
  /** The view cannot read an entry. */
  REJECTED,
  /** An entry is not billed, because its id was used for other content. */
  CONFLICT,
  /** A site has sent an entry to a stream that the view does not read. */
  OTHER_STREAM,
  /** A site's entry lies in another period, where no statement has read it. */
  OTHER_PERIOD,
  /** A site's entry lies before the view's first period. */
  BEFORE_SINCE,

  /** An entry is absent, and nothing shows which period it belongs to. */
  UNDATED,

  /**
   * An entry was erased after a statement had billed it, or in a stream that the view does not
   * read.
   */
  ERASED,

  /**
   * An entry has expired after a statement had billed it, or in a stream that the view does not
   * read.
   */
  EXPIRED,

  /** A site has erased an entry that no statement bills. */
  ERASED_BY_SITE,

  /** Headquarters has erased an entry that no statement bills. */
  ERASED_BY_HQ,

  /** An entry that no statement bills has expired or was lost. */
  LOST,
  /** Headquarters has voided or replaced a site's entry. */
  CORRECTED_BY_HQ,
  /** A statement bills entries that no site has signed. */
  OWN_ENTRIES,
  /** Entries come from a site of which the policy has no key. */
  OTHER_SITE,
  /** A site was restored or replaced, so its manifests may lack what it has lost. */
  RESTORED,
  /** The period was closed before it had ended, or without waiting for a node or a site. */
  FORCED;

  /** As in {@code --accept}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<Cause> labelled(String label) {
    return Stream.of(values()).filter(one -> one.label().equals(label)).findFirst();
  }
}
