/** The routes of counters, registers and maxima. */
@NullMarked
package io.parley.api.data;

import org.jspecify.annotations.NullMarked;
