/**
 * Marks where an origin's history may have forked ({@link
 * io.parley.replica.internal.history.StartMarks}), and which of its versions name other writes
 * after a fork or a restamping ({@link io.parley.replica.internal.history.MovedRanges}).
 */
@NullMarked
package io.parley.replica.internal.history;

import org.jspecify.annotations.NullMarked;
