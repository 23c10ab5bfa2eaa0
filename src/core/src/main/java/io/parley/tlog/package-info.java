/**
 * The C2SP formats of transparency logs: signed notes, tiles, receipts and policies. Bad syntax
 * throws {@link IllegalArgumentException}, and a failed check {@link
 * io.parley.tlog.VerificationException}.
 *
 * <p>May use {@code merkle} and {@code java.*}, because the client's jar has a copy.
 */
@NullMarked
package io.parley.tlog;

import org.jspecify.annotations.NullMarked;
