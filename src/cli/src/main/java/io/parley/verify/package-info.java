/**
 * Checks a downloaded state or chunk of a checkpoint against a combined root, without a server: the
 * command {@code java -cp parley-cli.jar io.parley.verify.Verify}.
 *
 * <p>It uses only the core and {@code json}, and only {@code cli} uses it.
 */
@NullMarked
package io.parley.verify;

import org.jspecify.annotations.NullMarked;
