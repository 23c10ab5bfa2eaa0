/**
 * Benchmarks. Each figure is a ratio to a baseline from the same run. The two alternate, so a busy
 * moment affects both. All results go into one table.
 *
 * <p>Run them with {@code mvn -Pbench package}. This package is not in the WAR and may use any
 * other.
 */
package io.parley.bench;
