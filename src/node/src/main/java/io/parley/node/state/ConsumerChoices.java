package io.parley.node.state;

import io.parley.replica.Absence;
import io.parley.replica.Entry;
import io.parley.replica.internal.stream.Corrections;
import org.jspecify.annotations.NullMarked;

/**
 * What a reader of the feed or a group's member has not said how to treat. Its results would be
 * wrong if it went on, so its page ends before such an entry, and its next read is refused.
 *
 * @param stopsAtCorrection whether it has neither asked for corrections nor declined them
 * @param stopsAtGap whether it has not accepted that unread entries expire or are lost
 */
@NullMarked
public record ConsumerChoices(boolean stopsAtCorrection, boolean stopsAtGap) {
  /** For a reader that deals with both itself. */
  public static final ConsumerChoices GOES_ON = new ConsumerChoices(false, false);

  /** The next entry is one that the reader has not said how to treat. */
  public static final class Stopped extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean gap;

    private Stopped(String message, boolean gap) {
      super(message);
      this.gap = gap;
    }

    /** Unread entries are gone. */
    public static Stopped atGap() {
      return new Stopped("Entries have expired or were lost before they were read", true);
    }

    public static Stopped at(Entry entry) {
      return entry.absence() != null
          ? atGap()
          : new Stopped(
              "Entry %s/%d of stream %s corrects an earlier event, so results that ignore it would be wrong"
                  .formatted(entry.origin(), entry.sequence(), entry.stream()),
              false);
    }

    /** Whether entries are gone. Otherwise the entry is a correction. */
    public boolean isGap() {
      return gap;
    }
  }

  /**
   * Whether the reader must not get or pass this entry. An erasure stops nobody.
   *
   * @param began an entry that was already gone at this time is none of the reader's concern
   */
  public boolean stopsAt(Entry entry, long began) {
    Absence absence = entry.absence();
    if (absence == null) {
      return stopsAtCorrection && isCorrection(entry);
    }
    return stopsAtGap
        && (absence.cause() == Absence.Cause.EXPIRED || absence.cause() == Absence.Cause.LOST)
        && absence.time() > began;
  }

  /** Whether this is the header of a correction that is gone, and was read only to stop at it. */
  public boolean hides(Entry entry) {
    return stopsAtCorrection && isCorrection(entry);
  }

  private static boolean isCorrection(Entry entry) {
    return Corrections.isCorrection(entry.mediaType(), entry.attributes().writer());
  }
}
