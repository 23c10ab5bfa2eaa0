/** Counters and registers through the Java client, beside Hazelcast and an earlier release. */
@NullMarked
package io.parley.bench.state;

import org.jspecify.annotations.NullMarked;
