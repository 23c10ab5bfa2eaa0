/**
 * The parts of {@code replica} that programs must not use. The module exports none of these
 * packages, and any release may change them.
 *
 * <p>Parley's other packages need the following from {@code replica}. These packages must not use
 * {@code replica}, and neither must this one.
 *
 * <ul>
 *   <li>{@code history}: the marks of starts, and versions that have moved.
 *   <li>{@code identity}: how long ids are remembered, and how they are found.
 *   <li>{@code kind}: access to cells whose classes are hidden.
 *   <li>{@code retention}: the policies and locks of streams.
 *   <li>{@code stream}: patterns, reserved streams and corrections.
 * </ul>
 *
 * <p>The following do a part of the work of {@code replica}, and use its public types.
 *
 * <ul>
 *   <li>{@code dedup}: which entries are copies.
 *   <li>{@code feed}: a consumer's next page.
 *   <li>{@code field}: the bounds and encoding of fields.
 *   <li>{@code fork}: the comparison of two logs.
 *   <li>{@code scan}: reading cells in order.
 * </ul>
 *
 * <p>The types of this package itself cannot move without changing the released signatures of
 * public types. {@link io.parley.replica.internal.Owners} stays with its {@link
 * io.parley.replica.internal.Owner}.
 */
@NullMarked
package io.parley.replica.internal;

import org.jspecify.annotations.NullMarked;
