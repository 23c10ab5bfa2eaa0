/** Concurrency tools for a node's threads: tasks that never overlap, and bounded queues. */
@NullMarked
package io.parley.concurrent;

import org.jspecify.annotations.NullMarked;
