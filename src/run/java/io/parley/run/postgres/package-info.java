/** Finds and unpacks PostgreSQL's programs for a local cluster. */
@NullMarked
package io.parley.run.postgres;

import org.jspecify.annotations.NullMarked;
