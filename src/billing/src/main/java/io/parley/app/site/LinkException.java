package io.parley.app.site;

import io.parley.outbound.ExchangeException;
import org.jspecify.annotations.Nullable;

/**
 * An exchange between a site and its headquarters has failed. The site tries again, whatever the
 * cause.
 */
public final class LinkException extends ExchangeException {
  private static final long serialVersionUID = 1;

  /** No response came. The other types are the last parts of the API's problem types. */
  public static final String UNREACHABLE = "unreachable";

  public static final String UNAUTHENTICATED = "unauthenticated";
  public static final String FORBIDDEN = "forbidden";
  public static final String INVALID = "invalid-request";
  public static final String BEHIND = "behind";
  public static final String BUSY = "replication";
  public static final String QUOTA = "too-many-requests";
  public static final String CONFLICT = "merge-conflict";
  public static final String TOO_LARGE = "too-large";
  public static final String FORKED = "site-forked";

  public LinkException(String type, String message) {
    this(type, message, null);
  }

  public LinkException(String type, String message, @Nullable Throwable cause) {
    super(type, message, cause);
  }
}
