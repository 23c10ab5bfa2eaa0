package io.parley.node.head;

import io.parley.tlog.VerifierKey;
import java.net.URI;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How submissions to an outside witness are going.
 *
 * @param lastSuccess null if it has cosigned nothing since this node started
 * @param error why logs are pending; null if no submission is failing
 * @param pendingLogs this node's logs whose latest head it has not cosigned
 */
public record WitnessStatus(
    VerifierKey key,
    URI url,
    @Nullable Instant lastSuccess,
    @Nullable String error,
    int pendingLogs) {}
