package io.parley.node.admin;

import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An administrator's changes. A null field keeps its current value.
 *
 * @param splitFrom the nodes whose messages this node drops for ten minutes
 */
public record GossipChange(
    @Nullable Integer fanout,
    @Nullable Duration interval,
    @Nullable Integer staleRounds,
    @Nullable Boolean paused,
    @Nullable Set<String> splitFrom) {}
