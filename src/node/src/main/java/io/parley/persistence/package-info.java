/**
 * Keeps the replica in a relational database: the replica's {@link io.parley.replica.Store} port
 * over JPA. {@code log} and {@code cell} have its rows, and {@code query} the reads of the REST
 * interface. {@code admin} has what a node keeps for itself, {@code chunk} the states of
 * checkpoints, {@code transaction} how all of it is committed.
 *
 * <p>May use {@code checkpoint}, {@code replica}, {@code crdt}, {@code merkle}, Jakarta Persistence
 * and Transactions, and Flyway. Plain JPA and JPQL where they suffice. Native statements are
 * standard SQL, except those for H2 in {@code h2} and for PostgreSQL in {@code transaction}. Two
 * classes depend on Hibernate: one tells it where to find transactions, and one borrows its
 * connection. Rows never leave these packages.
 */
@NullMarked
package io.parley.persistence;

import org.jspecify.annotations.NullMarked;
