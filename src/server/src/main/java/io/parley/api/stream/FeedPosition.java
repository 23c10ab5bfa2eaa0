package io.parley.api.stream;

import io.parley.crdt.VersionVector;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A reader's place in the feed. A version vector alone cannot tell a new reader among entries that
 * expired long ago from one that retention has overtaken. So until a new reader has caught up, its
 * cursor has a suffix with the time at which it began.
 *
 * @param began entries that were gone by this time are none of the reader's concern; 0 once it has
 *     caught up, and {@link #NOT_YET} before its first entry with a payload
 */
@NullMarked
public record FeedPosition(VersionVector cursor, long began) {
  public static final long NOT_YET = Long.MAX_VALUE;

  private static final Pattern SUFFIX = Pattern.compile("(?s)(.+)\\.(new|[1-9][0-9]{0,17})");

  public static FeedPosition of(VersionVector cursor) {
    return new FeedPosition(cursor, cursor.size() == 0 ? NOT_YET : 0);
  }

  /** Reads what {@link #text} writes. Null is the beginning. */
  public static FeedPosition parse(@Nullable String text) {
    Matcher parts = SUFFIX.matcher(text == null ? "" : text);
    if (!parts.matches()) {
      return of(FeedCursor.decode(text));
    }
    return new FeedPosition(
        FeedCursor.decode(parts.group(1)),
        parts.group(2).equals("new") ? NOT_YET : Long.parseLong(parts.group(2)));
  }

  /** The last event's id wins, because a reconnecting client repeats its original query. */
  public static FeedPosition parse(@Nullable String after, @Nullable String lastEventId) {
    FeedPosition begin = parse(after);
    return lastEventId == null || lastEventId.isEmpty() ? begin : parse(lastEventId);
  }

  public String text() {
    String suffix = began == NOT_YET ? ".new" : "." + began;
    return FeedCursor.encode(cursor) + (equals(of(cursor)) || began == 0 ? "" : suffix);
  }
}
