/** Finds, unpacks and runs PostgreSQL's programs, for local clusters and for tests. */
@NullMarked
package io.parley.run.postgres;

import org.jspecify.annotations.NullMarked;
