/** A node's continuous backup, and its restore. {@code ContinuousBackup} explains the terms. */
@NullMarked
package io.parley.node.backup;

import org.jspecify.annotations.NullMarked;
