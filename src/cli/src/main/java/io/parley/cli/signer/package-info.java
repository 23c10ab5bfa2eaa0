/** Checks the signatures of sites on the entries of a statement. */
@NullMarked
package io.parley.cli.signer;

import org.jspecify.annotations.NullMarked;
