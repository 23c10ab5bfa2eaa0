package io.parley.text.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Says that a result may be wrong or incomplete, although the request has succeeded.
 *
 * @param code names the kind in lower-case words with hyphens. Programs test for it, so it never
 *     changes
 * @param message names the cause and the next step, and may change in any release
 */
@NullMarked
public record Warning(String code, String message) {}
