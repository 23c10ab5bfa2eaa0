/** Stores signed heads and the signing key. */
@NullMarked
package io.parley.persistence.head;

import org.jspecify.annotations.NullMarked;
