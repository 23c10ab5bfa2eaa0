/** What a correction or a copy from another cluster stores in its entry. Every feed shows this. */
@NullMarked
package io.parley.entry;

import org.jspecify.annotations.NullMarked;
