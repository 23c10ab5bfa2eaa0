/**
 * Decides whether two entries with one identity are copies of one event ({@link
 * io.parley.replica.internal.dedup.CopyRule}). Its cells let identities outlive their entries.
 */
@NullMarked
package io.parley.replica.internal.dedup;

import org.jspecify.annotations.NullMarked;
