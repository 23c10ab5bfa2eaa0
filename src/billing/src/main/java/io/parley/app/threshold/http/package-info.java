/** The routes of thresholds, and of a key's usage. */
@NullMarked
package io.parley.app.threshold.http;

import org.jspecify.annotations.NullMarked;
