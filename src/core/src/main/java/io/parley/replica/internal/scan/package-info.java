/**
 * Reads cells from a store in order: by origin ({@link io.parley.replica.internal.scan.Scans}) or
 * by timestamp ({@link io.parley.replica.internal.scan.CellMerge}). {@link
 * io.parley.replica.internal.scan.PageCut} finds where a page of them ends.
 */
@NullMarked
package io.parley.replica.internal.scan;

import org.jspecify.annotations.NullMarked;
