/** Gives a key of a map, or a member of a set, to at most one caller. */
@NullMarked
package io.parley.client.internal.claim;

import org.jspecify.annotations.NullMarked;
