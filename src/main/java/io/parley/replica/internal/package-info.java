/**
 * What Parley's other packages need from {@code replica}, and programs must not use. The module
 * does not export it, and any release may change it.
 *
 * <p>{@code replica} uses this package, so this package must not use {@code replica}.
 */
@NullMarked
package io.parley.replica.internal;

import org.jspecify.annotations.NullMarked;
