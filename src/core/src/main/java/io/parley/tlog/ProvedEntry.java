package io.parley.tlog;

import org.jspecify.annotations.Nullable;

/**
 * What a verified {@link Receipt} proves about its entry. If the receipt lacks the body, only
 * {@code leaf} and {@code signed} are set.
 *
 * @param sourceSequence 0 if there is none
 */
public record ProvedEntry(
    Leaf leaf,
    @Nullable String writer,
    @Nullable String key,
    @Nullable String id,
    @Nullable String source,
    long sourceSequence,
    @Nullable String copyOf,
    byte @Nullable [] payload,
    Policy.Verified signed) {}
