/** The routes of counters, maxima, registers, sets and maps, and the watches on them. */
@NullMarked
package io.parley.api.data;

import org.jspecify.annotations.NullMarked;
