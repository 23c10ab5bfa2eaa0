/** Savepoints of consumer groups: taking one, its file, and loading it. Not for programs. */
@NullMarked
package io.parley.group.savepoint.internal;

import org.jspecify.annotations.NullMarked;
