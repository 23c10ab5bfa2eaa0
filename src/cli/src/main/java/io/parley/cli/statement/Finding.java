package io.parley.cli.statement;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A remark about a statement that is no outright difference, and is printed below its verdict.
 *
 * @param causes accepting any of these excuses the finding. A finding without causes has no excuse
 * @param details are printed below the sentence
 */
@NullMarked
record Finding(Level level, List<Cause> causes, String sentence, List<String> details) {
  /**
   * A finding's effect on the verdict, from the worst to the mildest. Only the first two accuse
   * headquarters of a fault. In a strict run, all others but a note mean "not proved".
   */
  enum Level {
    /** The statements leave out an entry that a site has signed. */
    LEFT_OUT,

    /** The user requires a site's signature, and an entry is there without one. */
    UNSIGNED,
    /** The proof that the user has asked for is incomplete. */
    UNPROVED,

    /** A statement has billed an entry, whose body is gone now. */
    BILLED_AND_GONE,
    /** Something could not be checked, which alone does not fail a run that is not strict. */
    PARTLY,

    /** It matters only to a strict run. */
    DOUBT,
    /** It is only printed, and never affects the verdict. */
    NOTE
  }
}
