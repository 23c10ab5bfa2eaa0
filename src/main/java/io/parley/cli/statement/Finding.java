package io.parley.cli.statement;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Something that is printed below a verdict.
 *
 * @param causes accepting any of them excuses it. Nothing excuses one that has none
 * @param details are printed below the sentence
 */
@NullMarked
record Finding(Level level, List<Cause> causes, String sentence, List<String> details) {
  /**
   * What it does to the verdict of a run that is not strict, from the worst to the mildest. Only
   * the first two accuse headquarters. In a strict run, all others but a note mean "not proved".
   */
  enum Level {
    LEFT_OUT,

    /** The user requires a site's signature, and an entry is there without one. */
    UNSIGNED,
    UNPROVED,

    /** A statement has billed an entry, whose body is gone now. */
    BILLED_AND_GONE,
    PARTLY,

    /** It matters only to a strict run. */
    DOUBT,
    NOTE
  }
}
