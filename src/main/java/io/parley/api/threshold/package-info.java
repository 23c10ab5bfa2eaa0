/** The routes of thresholds, and of a key's usage. */
@NullMarked
package io.parley.api.threshold;

import org.jspecify.annotations.NullMarked;
