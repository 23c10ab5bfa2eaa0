/**
 * The ports and values by which a repeated append is recognised: how long ids are remembered
 * ({@link io.parley.replica.internal.identity.IdentityPolicy}), and how they are found after their
 * entries are cut ({@link io.parley.replica.internal.identity.IdentityIndex}).
 */
@NullMarked
package io.parley.replica.internal.identity;

import org.jspecify.annotations.NullMarked;
