package io.parley.cli.log;

import org.jspecify.annotations.Nullable;

/**
 * A line of the input, an element of its array or a record of CSV, that becomes one entry.
 *
 * @param place such as "line 3"
 * @param members the members of a batch's line that hold the content, or a whole CloudEvent
 * @param hashed the same with the key as the input spells it. Stored {@link Bookmark}s depend on it
 * @param open whether the input ends in it, and more characters could belong to it
 * @param warning how its entry may differ from what the user expects
 */
record Line(
    String place,
    String text,
    String members,
    String hashed,
    boolean open,
    @Nullable String warning) {}
