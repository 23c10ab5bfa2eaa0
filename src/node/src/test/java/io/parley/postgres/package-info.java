/** A real PostgreSQL for tests, from binaries that the build provides. Knows nothing of Parley. */
package io.parley.postgres;
