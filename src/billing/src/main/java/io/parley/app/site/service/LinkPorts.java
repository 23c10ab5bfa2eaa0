package io.parley.app.site.service;

import io.parley.app.site.service.link.Link;
import io.parley.head.HeadsState;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * What a node needs to exchange entries with other clusters.
 *
 * @param workers serve the sites' requests
 * @param link null unless the node is part of a site
 * @param close runs once the links begin no further request
 */
public record LinkPorts(
    Supplier<HeadsState> heads,
    RandomGenerator random,
    Executor workers,
    Link.@Nullable Parts link,
    Runnable close) {}
