package io.parley.client.internal.group;

import io.parley.client.Processor;
import io.parley.client.ProcessorBuilder;
import io.parley.client.State;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link ProcessorBuilder} has collected.
 *
 * @param definition the JSON that creates the group
 * @param dropped the names of stored states that new checkpoints leave out
 * @param backoff the pause after an entry's first failure
 * @param rebuild as set by {@link ProcessorBuilder#rebuildLostState}
 * @param includesAbsent as set by {@link ProcessorBuilder#includeAbsent}
 * @param changeHandler the handler of a processor that follows corrections. Exactly one of this and
 *     {@code handler} is null
 */
public record ProcessorOptions(
    String group,
    String member,
    String definition,
    Map<String, State<?>> states,
    Set<String> dropped,
    Duration checkpointInterval,
    Duration backoff,
    boolean rebuild,
    boolean includesAbsent,
    boolean skipsCorrections,
    boolean skipsExpired,
    Processor.@Nullable Handler handler,
    Processor.@Nullable ChangeHandler changeHandler,
    Processor.Listener listener) {}
