package io.parley.replica.internal.stream;

import org.jspecify.annotations.Nullable;

/**
 * Tells corrections from events. A correction is an entry in the stream of the event that it voids
 * or replaces.
 */
public final class Corrections {

  /** No user may append an entry of this type. */
  public static final String MEDIA_TYPE = "application/vnd.parley.correction+json";

  /** Begins the media type of a correction. The rest names the event. */
  public static final String PREFIX = MEDIA_TYPE + "; event=";

  /** Begins the writer of a correction. No user's name has a colon. */
  public static final String WRITER = "corrector:";

  private Corrections() {}

  /**
   * Whether an entry is a correction. The media type alone does not prove it, because an earlier
   * release let users append that type. So the writer must be a corrector or a site, unless it is
   * unknown.
   *
   * @param writer null if the body is gone. A copy from another cluster has its site's name
   */
  public static boolean isCorrection(String mediaType, @Nullable String writer) {
    return mediaType.startsWith(PREFIX)
        && (writer == null || writer.startsWith(WRITER) || writer.startsWith("site:"));
  }
}
