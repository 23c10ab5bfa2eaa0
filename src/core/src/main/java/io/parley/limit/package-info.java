/**
 * The two ways to limit a caller or peer: a rate ({@link io.parley.limit.TokenBuckets}) and a share
 * of a resource ({@link io.parley.limit.FairShares}). Uses only {@code java.*} and reads no clock.
 */
@NullMarked
package io.parley.limit;

import org.jspecify.annotations.NullMarked;
