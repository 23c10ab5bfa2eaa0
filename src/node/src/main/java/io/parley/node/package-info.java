/**
 * One running node. This package creates its parts, connects them, and starts and stops them; begin
 * at {@code RunningNode}. Each subpackage holds one job, and all writes go through {@code writer}.
 *
 * <p>Wires the core to {@code persistence} and {@code hazelcast}; knows nothing of HTTP or of a
 * container.
 */
@NullMarked
package io.parley.node;

import org.jspecify.annotations.NullMarked;
