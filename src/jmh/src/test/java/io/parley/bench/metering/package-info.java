/**
 * Usage metering from end to end: CloudEvents go over HTTP into a view, and the same events go into
 * a plain PostgreSQL table.
 */
@NullMarked
package io.parley.bench.metering;

import org.jspecify.annotations.NullMarked;
