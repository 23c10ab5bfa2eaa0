package io.parley.client;

import io.parley.client.internal.json.JsonObject;

/**
 * How the totals of a query differ from the entries that were sent. Immutable.
 *
 * @since 1.0.0
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know the Javadoc tag for hiding.
public final class ViewOmissions {
  private final JsonObject omitted;
  private final boolean includesErased;
  private final boolean partial;

  ViewOmissions(JsonObject page) {
    this.omitted = page.object("omitted");
    this.includesErased = page.isTrue("includesErased");
    this.partial = page.isTrue("partial");
  }

  /** The number of entries that the view cannot read, and that may belong to the query. */
  public long rejected() {
    return omitted.findNumber("rejected").orElse(0);
  }

  /** The number of entries that may belong to the query, and conflict with a counted one. */
  public long conflicts() {
    return omitted.findNumber("conflicts").orElse(0);
  }

  /** Whether entries that belong to the query may have expired or been lost. */
  public boolean expired() {
    return omitted.isTrue("expired");
  }

  /** Whether figures from a statement include entries that were erased since. */
  public boolean includesErased() {
    return includesErased;
  }

  /**
   * Whether the totals may be wrong for any reason. Besides the above, the view may be behind, a
   * producer may have dead letters, or a voided event may count.
   *
   * @since 2.0.0
   */
  public boolean partial() {
    return partial;
  }

  @Override
  public String toString() {
    return "ViewOmissions[rejected=%s, conflicts=%s, expired=%s, includesErased=%s]"
        .formatted(rejected(), conflicts(), expired(), includesErased);
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getRejected() {
    return rejected();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public long getConflicts() {
    return conflicts();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isExpired() {
    return expired();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isIncludesErased() {
    return includesErased();
  }

  /**
   * A getter for JSON-B.
   *
   * @hidden
   */
  public boolean isPartial() {
    return partial();
  }
}
