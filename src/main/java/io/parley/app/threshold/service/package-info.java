/** The thresholds of views, and the notices that a key's total has reached one. */
@NullMarked
package io.parley.app.threshold.service;

import org.jspecify.annotations.NullMarked;
