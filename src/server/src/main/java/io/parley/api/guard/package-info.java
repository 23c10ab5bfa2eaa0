/** The checks before a call reaches a resource: access, size limits and minimum speed. */
@NullMarked
package io.parley.api.guard;

import org.jspecify.annotations.NullMarked;
