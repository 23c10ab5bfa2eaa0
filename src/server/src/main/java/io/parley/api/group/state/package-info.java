/** The states and checkpoints of a group's partitions. */
@NullMarked
package io.parley.api.group.state;

import org.jspecify.annotations.NullMarked;
