/**
 * Keeps a processor a member of its consumer group: its lease, its requests and the checkpoints
 * that it restores.
 */
@NullMarked
package io.parley.client.internal.group;

import org.jspecify.annotations.NullMarked;
