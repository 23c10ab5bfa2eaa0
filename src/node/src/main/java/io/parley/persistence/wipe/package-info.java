/** Removes the copies that erased entries leave outside their rows. */
@NullMarked
package io.parley.persistence.wipe;

import org.jspecify.annotations.NullMarked;
