/**
 * Runs transactions and reads, and notices when the database has lost commits. It also has the
 * checks for PostgreSQL, the table of settings, and the reporting of failures. The {@code h2}
 * package adds what an embedded H2 database needs.
 *
 * <p>Uses nothing else of {@code persistence}.
 */
@NullMarked
package io.parley.persistence.transaction;

import org.jspecify.annotations.NullMarked;
