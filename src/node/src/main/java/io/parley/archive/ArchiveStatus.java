package io.parley.archive;

import org.jspecify.annotations.Nullable;

/**
 * A node's work on the archive. Times are microseconds since the epoch, or 0; counts are since the
 * node's start.
 *
 * @param problem why the last run failed
 * @param pendingErasures the number of erasures that may still cover bodies in the archive
 */
public record ArchiveStatus(
    @Nullable String problem,
    long failingSince,
    long lastSuccess,
    int pendingErasures,
    long uploadedObjects,
    long uploadedBytes) {}
