/** Counters and registers through the Java client, beside Hazelcast and the newest release. */
@NullMarked
package io.parley.bench.state;

import org.jspecify.annotations.NullMarked;
