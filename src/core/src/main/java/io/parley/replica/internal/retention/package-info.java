/**
 * Resolves which retention policy or erasure lock applies to a stream ({@link
 * io.parley.replica.internal.retention.Policies}), and stages changes to them ({@link
 * io.parley.replica.internal.retention.PolicyWrites}).
 */
@NullMarked
package io.parley.replica.internal.retention;

import org.jspecify.annotations.NullMarked;
