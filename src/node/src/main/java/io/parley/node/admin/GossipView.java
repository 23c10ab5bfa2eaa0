package io.parley.node.admin;

import io.parley.gossip.GossipSettings;
import io.parley.gossip.GossipStatistics;
import io.parley.hazelcast.TransportStatistics;
import java.time.Duration;
import java.util.Set;

/** Settings and statistics of gossip at one moment. */
public record GossipView(
    GossipSettings settings,
    Duration interval,
    Set<String> splitFrom,
    GossipStatistics gossip,
    TransportStatistics transport) {}
