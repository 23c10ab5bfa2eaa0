/** Migrates a database to the current schema. */
@NullMarked
package io.parley.persistence.schema;

import org.jspecify.annotations.NullMarked;
