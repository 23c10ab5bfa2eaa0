/**
 * Queues writes for each node, and sends them in batches. It tracks which nodes are up, and repeats
 * a write only where that cannot apply it twice.
 */
@NullMarked
package io.parley.client.internal.write;

import org.jspecify.annotations.NullMarked;
