package io.parley.client;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * What a {@link ProcessorBuilder} has collected.
 *
 * @param definition the JSON that creates the group
 */
record ProcessorOptions(
    String group,
    String member,
    String definition,
    Map<String, State<?>> states,
    Set<String> dropped,
    Duration checkpointInterval,
    Duration backoff,
    boolean rebuild,
    boolean includesAbsent,
    Processor.Handler handler,
    Processor.Listener listener) {}
