package io.parley.client;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link ProcessorBuilder} has collected.
 *
 * @param definition the JSON that creates the group
 * @param changeHandler takes the place of {@code handler}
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
    Processor.@Nullable Handler handler,
    Processor.@Nullable ChangeHandler changeHandler,
    Processor.Listener listener) {}
