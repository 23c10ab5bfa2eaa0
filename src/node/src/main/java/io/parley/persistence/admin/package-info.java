/**
 * What a node keeps for itself and never sends: users, peers, settings, the audit, and what
 * happened to the cluster.
 *
 * <p>Within {@code persistence}, uses only {@code transaction}.
 */
@NullMarked
package io.parley.persistence.admin;

import org.jspecify.annotations.NullMarked;
